package io.timecoin.operator.controller.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.VersionInfo;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StorageClassesTest {
    @ParameterizedTest
    @CsvSource({
        "ReadWriteOnceWithFSType, v1.29.8,             false",
        "ReadWriteOnceWithFSType, v1.31.4-eks-2d5f260, false",
        "ReadWriteOnceWithFSType, v1.32.0+k3s1,        true",
        "ReadWriteOnceWithFSType, unknown,             false",
        "File,                    v1.29.8,             true"
    })
    void readWriteOncePodIsChosenOnlyWhereTheVolumeStaysWritable(
            String policy, String version, boolean chosen) {
        VersionInfo cluster = new VersionInfo.Builder().withGitVersion(version).build();

        assertThat(StorageClasses.appliesFsGroup(policy, () -> cluster)).isEqualTo(chosen);
    }
}
