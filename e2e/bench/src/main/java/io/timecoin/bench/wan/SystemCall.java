package io.timecoin.bench.wan;

import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;
import java.util.stream.Stream;

/**
 * A function of the C library that returns -1 and sets {@code errno} when it fails. One thread at a time may call it.
 */
final class SystemCall {
    private static final int EINTR = 4;

    private final String name;
    private final MethodHandle function;

    /** On Linux, the captured state is {@code errno} alone. */
    private final MemorySegment errno = Arena.ofAuto().allocate(Linker.Option.captureStateLayout());

    @SuppressWarnings("restricted")
    SystemCall(String name, FunctionDescriptor signature, Linker.Option... options) {
        Linker linker = Linker.nativeLinker();
        Linker.Option[] withErrno =
                Stream.concat(Stream.of(options), Stream.of(Linker.Option.captureCallState("errno")))
                        .toArray(Linker.Option[]::new);
        this.name = name;
        this.function =
                linker.downcallHandle(linker.defaultLookup().findOrThrow(name), signature, withErrno).bindTo(errno);
    }

    /** Returns the function's result. A call that a signal interrupts is repeated. */
    int call(Object... arguments) throws IOException {
        while (true) {
            int result = invoke(arguments);
            if (result >= 0) {
                return result;
            }
            int error = errno.get(JAVA_INT, 0);
            if (error != EINTR) {
                throw new IOException(name + " failed with errno " + error);
            }
        }
    }

    private int invoke(Object[] arguments) {
        try {
            return ((Number) function.invokeWithArguments(arguments)).intValue();
        } catch (Throwable e) {
            throw new IllegalStateException("cannot call " + name, e);
        }
    }
}
