package io.timecoin.operator.controller.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.storage.StorageClass;
import io.fabric8.kubernetes.api.model.storage.StorageClassBuilder;
import io.fabric8.kubernetes.client.VersionInfo;
import java.util.List;
import org.junit.jupiter.api.Test;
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
    void readWriteOncePodIsChosenOnlyWhereTheVolumeStaysWritable(String policy, String version, boolean chosen) {
        VersionInfo cluster = new VersionInfo.Builder().withGitVersion(version).build();

        assertThat(StorageClasses.appliesFsGroup(policy, () -> cluster)).isEqualTo(chosen);
    }

    @Test
    void theDefaultIsTheNewestMarkedClassAndThenTheFirstByName() {
        List<StorageClass> classes =
                List.of(
                        storageClass("a-old", 2024, StorageClasses.IS_DEFAULT),
                        storageClass("c-new", 2025, StorageClasses.IS_DEFAULT),
                        storageClass("b-new", 2025, "storageclass.beta.kubernetes.io/is-default-class"),
                        storageClass("unmarked", 2026, "example.org/fast"));

        assertThat(StorageClasses.defaultOf(classes)).contains(classes.get(2));
    }

    private static StorageClass storageClass(String name, int year, String annotation) {
        return new StorageClassBuilder()
                .withNewMetadata()
                .withName(name)
                .withCreationTimestamp(year + "-01-01T00:00:00Z")
                .addToAnnotations(annotation, "true")
                .endMetadata()
                .build();
    }
}
