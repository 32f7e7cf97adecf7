package io.timecoin.operator.platform.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.nio.charset.Charset;
import java.util.Base64;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SecretEntriesTest {
    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE"})
    void anEntryFromAWindowsFileIsReadAsANodeReadsIt(Charset charset) {
        assertThat(SecretEntries.find(secret("\ufeffvalue\r\n".getBytes(charset)), "token")).hasValue("value\n");
    }

    @Test
    void aBinaryEntryIsPresent() {
        assertThat(SecretEntries.find(secret(new byte[] {'a', -1}), "token")).isPresent();
    }

    private static Secret secret(byte[] content) {
        return new SecretBuilder().addToData("token", Base64.getEncoder().encodeToString(content)).build();
    }
}
