package io.timecoin.operator.platform;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MetricsTextTest {
    private static final MetricsText METERS =
            new MetricsText(
                    """
                    # TYPE time_node_height gauge
                    time_node_height 25.0
                    time_node_height_of_another 7.0
                    time_node_resident_memory_bytes 1.26017536E8
                    time_node_transactions_total{fate="accepted"} 5.0
                    time_node_transactions_total{fate="finalized"} 3.0
                    time_node_unknown NaN
                    """);

    @ParameterizedTest
    @CsvSource({
        "time_node_height,                                  25",
        "time_node_resident_memory_bytes,                   126017536",
        "'time_node_transactions_total{fate=\"finalized\"}', 3",
        "time_node_unknown,                                 0",
        "time_node_missing,                                 0",
    })
    void aMeterIsReadAsTheNodeWritesIt(String meter, double value) {
        assertThat(METERS.value(meter)).isEqualTo(value);
    }
}
