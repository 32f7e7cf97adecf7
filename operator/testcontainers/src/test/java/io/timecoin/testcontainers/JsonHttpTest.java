package io.timecoin.testcontainers;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.URI;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class JsonHttpTest {
    private static final String SECRET = "MARKED0123456789abcdef";

    /** No request is sent, so nothing needs to listen. */
    @ParameterizedTest
    @ValueSource(strings = {SECRET + "\nsecond line", "\uFEFF" + SECRET, SECRET + "\0x"})
    void aMalformedTokenIsNotQuoted(String token) {
        assertThatThrownBy(() -> new JsonHttp().get(URI.create("http://127.0.0.1:0/"), token))
                .isInstanceOf(TestnetException.class)
                .hasMessageStartingWith("the token has")
                .hasMessageNotContaining(SECRET)
                .hasNoCause();
    }
}
