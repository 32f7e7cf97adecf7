package io.timecoin.parsers;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.timecoin.node.crypto.Bytes;
import java.lang.management.ManagementFactory;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A parser of the project. It must accept an input or refuse it with its documented exception, and allocate in
 * proportion to the input's length, whatever lengths that states.
 *
 * @param example an input from which others are derived
 */
public record Parser(String name, Reader<Bytes> reader, Bytes example, Class<? extends Exception> refusal) {
    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    private static final long FIXED_BYTES = 4L << 20;

    /** Includes garbage. */
    private static final long BYTES_PER_INPUT_BYTE = 1_000;

    /** Calls the parser. */
    public interface Reader<T> {
        void read(T input) throws Exception;
    }

    /** Zeros are a valid image of most types, or the start of one: empty lists, and absent options. */
    public static Parser binary(String name, Reader<Bytes> reader) {
        return binary(name, reader, Bytes.of(new byte[400]));
    }

    public static Parser binary(String name, Reader<Bytes> reader, Bytes example) {
        return new Parser(name, reader, example, IllegalArgumentException.class);
    }

    public static Parser text(String name, Reader<String> reader, String example) {
        return binary(name, input -> reader.read(input.toUtf8()), Bytes.utf8(example));
    }

    /** A parser that takes the path of its input. */
    public static Parser file(String name, Reader<Path> reader, String example) {
        return binary(
                name,
                input -> {
                    Path file = Files.createTempFile("parser", null);
                    try {
                        reader.read(Files.write(file, input.toArray()));
                    } finally {
                        Files.delete(file);
                    }
                },
                Bytes.utf8(example));
    }

    /**
     * Returns a reader that calls a static method which only its own package can see.
     *
     * @param further its arguments after the input
     */
    public static <T> Reader<T> hidden(String className, String methodName, Object... further) {
        Method method =
                Stream.of(load(className).getDeclaredMethods())
                        .filter(one ->
                                one.getName().equals(methodName) && one.getParameterCount() == 1 + further.length)
                        .filter(one ->
                                List.of(String.class, byte[].class, Bytes.class, Path.class, URI.class, Map.class)
                                        .contains(one.getParameterTypes()[0]))
                        .findFirst()
                        .orElseThrow();
        method.setAccessible(true);
        return input -> {
            Object first =
                    input instanceof Bytes bytes && method.getParameterTypes()[0] == byte[].class
                            ? bytes.toArray()
                            : input;
            try {
                method.invoke(null, Stream.concat(Stream.of(first), Stream.of(further)).toArray());
            } catch (InvocationTargetException e) {
                throw e.getCause() instanceof Exception thrown ? thrown : e;
            } catch (IllegalArgumentException e) {
                throw new IllegalStateException(method + " takes other arguments", e);
            }
        };
    }

    private static Class<?> load(String className) {
        try {
            return Class.forName(className);
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException(className + " has moved", e);
        }
    }

    public Parser refusingWith(Class<? extends Exception> documented) {
        return new Parser(name, reader, example, documented);
    }

    /** Returns the input with a range replaced. */
    public static Bytes splice(Bytes input, int from, int to, byte[] inserted) {
        return Bytes.join(List.of(input.slice(0, from), Bytes.of(inserted), input.slice(to, input.length())));
    }

    public void check(Bytes input) {
        // The first run may load classes.
        parse(input);
        long before = THREADS.getCurrentThreadAllocatedBytes();
        parse(input);
        assertThat(THREADS.getCurrentThreadAllocatedBytes() - before)
                .as("bytes allocated for the %s %s", name, input)
                .isLessThan(FIXED_BYTES + BYTES_PER_INPUT_BYTE * input.length());
    }

    private void parse(Bytes input) {
        try {
            reader.read(input);
        } catch (Exception thrown) {
            if (!refusal.isInstance(thrown)) {
                throw new AssertionError("the %s %s is neither parsed nor refused".formatted(name, input), thrown);
            }
            assertThat(thrown.getMessage()).as("the reason for refusing the %s %s", name, input).isNotBlank();
        }
    }

    @Override
    public String toString() {
        return name;
    }
}
