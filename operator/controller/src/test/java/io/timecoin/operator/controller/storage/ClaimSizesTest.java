package io.timecoin.operator.controller.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Quantity;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClaimSizesTest {
    @ParameterizedTest
    @CsvSource({"20480Mi, 20Gi", "1536Mi, 1536Mi", "20G, 20G", "2048Gi, 2Ti", "1001, 1001"})
    void aSizeIsWrittenInItsLargestUnit(String size, String written) {
        assertThat(ClaimSizes.of(ClaimSizes.bytes(new Quantity(size)))).hasToString(written);
    }

    @Test
    void theLargestSizeOfTheSchemaDoesNotOverflow() {
        assertThat(ClaimSizes.bytes(new Quantity("9999999999Ti"))).isEqualTo(Long.MAX_VALUE);
    }
}
