package io.timecoin.node.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.InstanceOfAssertFactories.type;

import io.timecoin.node.store.error.StoreException;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;

/** Asserts that data is refused with a given reason and a one-line message. */
public final class Refusals {
    private Refusals() {}

    public static void assertRefused(StoreException.Reason reason, ThrowingCallable work) {
        assertThatThrownBy(work)
                .asInstanceOf(type(StoreException.class))
                .returns(reason, StoreException::reason)
                .satisfies(refused -> assertThat(refused.toString().lines()).hasSize(1));
    }
}
