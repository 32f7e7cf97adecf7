package io.timecoin.api.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.ValueSource;

class SecretMaskTest {
    static final List<String> SECRETS =
            List.of(
                    "AGE-SECRET-KEY-1" + "Q7".repeat(29),
                    "-----BEGIN PRIVATE KEY-----\nMC4CAQAwBQYDK2VwBCIEIQ7\n-----END PRIVATE KEY-----\n",
                    "eyJhbGciOiJSUzI1NiJ9.eyJzdWIiOiJRNyJ9.cQ7ln",
                    "__cookie__:" + "7a".repeat(32),
                    "7a".repeat(32),
                    "q7Zk2mVx+9Lw/TrB4nYc8Hd1sPfG6uJe0oAi3KbXyE0=",
                    "3f2b8c1e-77aa-4d21-9c0e-5b7a1f9e3d42",
                    "abandon ".repeat(11) + "about",
                    "Tr0ub4dor&3",
                    "https://shop:hunter@node.example");

    @ParameterizedTest
    @FieldSource("SECRETS")
    void aSecretOfTheInputIsMasked(String secret) {
        assertThat(
                        SecretMask.forInput(List.of("gold-0", secret))
                                .apply("gold-0: \"" + secret.strip() + "\" is refused"))
                .isEqualTo("gold-0: \"***\" is refused");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "registry.example/time/time-node:1.8.0",
                "app:3f9a8b7c6d5e4f3a2b1c",
                "TIME0K8Tu1H8UT9itEWmxNQfzPAq1SU3zUDj3b",
                "/tmp/junit12345678901234/wallet",
                "manifests/networks/testnet2.yaml",
                "gold-keys-7h2k9m4b5c",
                "0 3 * * *",
                "2026-01-31T12:00:00Z",
                "-XX:+UseG1GC",
                "http://127.0.0.1:24101",
                "oci://registry:5000/app@sha256:abc",
                "TIME_CONSENSUS_PROPOSE_TIMEOUT"
            })
    void ordinaryInputIsQuoted(String value) {
        assertThat(SecretMask.forInput(List.of(value)).apply(value)).isEqualTo(value);
    }
}
