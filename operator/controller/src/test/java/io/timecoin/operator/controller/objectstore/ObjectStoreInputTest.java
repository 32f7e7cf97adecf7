package io.timecoin.operator.controller.objectstore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;

/** What is refused before any request. These tests create no client. */
class ObjectStoreInputTest {
    @TempDir private Path directory;

    @ParameterizedTest
    @CsvSource({
        "s3://bucket, s3://bucket/key",
        "s3://bucket/, s3://bucket/key",
        "s3://bucket/a/.b, s3://bucket/a/.b/key"
    })
    void aPrefixIsAFolder(String url, String key) {
        assertThat(parse("--url " + url).location().url("key")).isEqualTo(key);
    }

    @ParameterizedTest
    @CsvSource({
        "--region a, Missing required option: '--url",
        "--url, Missing required parameter",
        "--url s3://b --keep 2, only once",
        "--url s3://b --folder x, Unknown options",
        "--url bucket/prefix, url is invalid",
        "--url s3://b/a/../c, url is invalid",
        "--url s3://b//c, url is invalid",
        "--url s3://user:hunter2@b, url is invalid",
        "--url s3://b --region a/b, region is invalid",
        "--url s3://b --force-path-style no, is not a boolean",
        "--url s3://b --proxy http://proxy, proxy is invalid",
        "--url s3://b --proxy http://proxy:65536, proxy is invalid",
        "--url s3://b --proxy https://proxy:3128, proxy is invalid",
        "--url s3://b --proxy http://user:hunter2@proxy:3128, proxy is invalid",
        "--url s3://b --endpoint minio:9000, endpoint is invalid",
        "--url s3://b --endpoint https://user:hunter2@minio, endpoint is invalid"
    })
    void badOptionsAreRefusedWithoutQuotingAPassword(String options, String message) {
        assertThatThrownBy(() -> parse(options).location())
                .isInstanceOf(ObjectStoreException.class)
                .hasMessageContaining(message)
                .hasMessageNotContaining("hunter2");
    }

    @ParameterizedTest
    @CsvSource({
        "--url s3://b, false",
        "--url s3://b --force-path-style true, true",
        "--url s3://b --endpoint https://minio, true",
        "--url s3://b --endpoint https://minio --force-path-style false, false"
    })
    void onlyOtherStoresThanAmazonDefaultToPathStyle(String options, boolean isPathStyle) {
        assertThat(parse(options).location().forcePathStyle()).isEqualTo(isPathStyle);
    }

    @Test
    void aSessionTokenOfTwoLinesIsRefusedWithoutQuotingIt() {
        assertThatThrownBy(() -> S3Clients.checked(() -> AwsSessionCredentials.create("id", "key", "hunter2\nhunter2")))
                .hasMessageContaining("AWS_SESSION_TOKEN is not one line")
                .hasMessageNotContaining("hunter2");
    }

    @Test
    void keepingNoBackupIsRefused() {
        List<String> words = List.of("upload-backup", "archive", "--url", "s3://b", "--keep", "0");

        assertThatThrownBy(() -> ObjectStoreCommand.run(words)).hasMessageContaining("keep 1 backup or more");
    }

    @ParameterizedTest
    @CsvSource({
        "'', either --genesis or --genesis-hash",
        "--genesis genesis.json --genesis-hash 00, either --genesis or --genesis-hash",
        "--genesis-hash 00, 64 hexadecimal digits"
    })
    void aDownloadNamesItsChainOnce(String options, String message) {
        List<String> words = List.of(("download-backup target --url s3://b " + options).split(" "));

        assertThatThrownBy(() -> ObjectStoreCommand.run(words)).hasMessageContaining(message);
    }

    @Test
    void anEmptyCaBundleIsRefused() throws IOException {
        Path bundle = Files.createFile(directory.resolve("ca.crt"));

        assertThatThrownBy(() -> S3Clients.trust(bundle)).hasMessageContaining("cannot read the CA bundle");
    }

    @Test
    void theArchiveOfAnOlderNodeIsRefused() throws IOException {
        Files.createDirectories(directory.resolve("2026-11-01T030000Z/chain"));

        assertThatThrownBy(() -> LocalBackup.latest(directory)).hasMessageContaining("node image is too old");
    }

    @Test
    void aFileTooLargeForOnePutIsRefused() throws IOException {
        Path backup = TestArchive.of(directory, "testnet").write("a").backup();
        try (RandomAccessFile sparse = new RandomAccessFile(backup.resolve("chain/1.sst").toFile(), "rw")) {
            sparse.setLength(Manifest.MAX_FILE_BYTES + 1);
        }

        assertThatThrownBy(() -> LocalBackup.latest(directory))
                .hasMessageContainingAll("1.sst", "the limit for one object");
    }

    private static UploadCommand parse(String options) {
        List<String> words = List.of(("upload-backup archive --keep 1 " + options).split(" ", -1));
        return ObjectStoreCommand.parse(new UploadCommand(), words);
    }
}
