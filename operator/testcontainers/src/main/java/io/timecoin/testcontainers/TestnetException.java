package io.timecoin.testcontainers;

/** Thrown when the test network rejects a request or does not respond. The message gives the reason. */
public final class TestnetException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    TestnetException(String message) {
        super(message);
    }

    TestnetException(String message, Throwable cause) {
        super(message, cause);
    }
}
