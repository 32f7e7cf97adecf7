package io.timecoin.crds.check;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.timecoin.crds.v1alpha1.TimeNetwork;
import io.timecoin.crds.v1alpha1.TimeNetworkCodec;
import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which edits of the admission and the first rule set the CRD accepts. The genesis decides what they mean. */
class AdmissionEditTest {
    private static final String NETWORK =
            """
            apiVersion: time-coin.io/v1alpha1
            kind: TimeNetwork
            metadata: {name: testnet}
            spec:
              image: time-node:1.8.0
              chain: {network: Testnet, %s}
              masternodes: [{name: gold, tier: Gold, replicas: 4}]
            """;

    @ParameterizedTest(name = "{0} to {1}")
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    admission: Closed     | ''                                   | true
                    ''                    | admission: Closed                    | true
                    ''                    | admission: Endorsed                  | true
                    ''                    | firstRuleSet: 1                      | true
                    admission: Endorsed   | firstRuleSet: 1                      | true
                    admission: Endorsed   | admission: Endorsed, firstRuleSet: 2 | false
                    admission: Closed     | admission: Endorsed                  | false
                    admission: Collateral | ''                                   | false
                    ''                    | admission: Collateral                | false
                    ''                    | firstRuleSet: 0                      | false
                    """)
    void onlyWhatADefaultCanMeanIsWrittenOrLeftOutLater(String before, String after, boolean isAccepted)
            throws IOException {
        TimeNetwork stored = TimeNetworkCodec.parse(NETWORK.formatted(before));

        CheckResult result =
                new TimeNetworkChecker().checkUpdate(stored, new YAMLMapper().readTree(NETWORK.formatted(after)));

        assertThat(result).isInstanceOf(isAccepted ? CheckResult.Accepted.class : CheckResult.Refused.class);
    }
}
