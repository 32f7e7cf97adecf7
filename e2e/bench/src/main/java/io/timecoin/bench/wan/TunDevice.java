package io.timecoin.bench.wan;

import static java.lang.foreign.ValueLayout.ADDRESS;
import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;

import java.io.Closeable;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;

/**
 * A network interface whose other end is this process: it reads the IP packets that the kernel routes there, and the
 * kernel receives those that it writes. One thread at a time may use it. The constants are those of Linux on amd64 and
 * arm64.
 */
final class TunDevice implements Closeable {
    static final Path DRIVER = Path.of("/dev/net/tun");

    private static final int O_RDONLY = 0;
    private static final int O_RDWR = 2;
    private static final int O_CLOEXEC = 0x80000;
    private static final int CLONE_NEWNET = 0x40000000;
    private static final long TUNSETIFF = 0x400454CA;
    private static final int IFF_TUN = 0x0001;
    private static final int IFF_NO_PI = 0x1000;
    private static final int IFREQ_BYTES = 40;
    private static final int IFREQ_FLAGS_OFFSET = 16;
    private static final short POLLIN = 1;
    private static final int POLLFD_EVENTS_OFFSET = 4;

    /** The largest IP packet. */
    private static final int BUFFER_BYTES = 65_535;

    private static final FunctionDescriptor TRANSFER = FunctionDescriptor.of(JAVA_LONG, JAVA_INT, ADDRESS, JAVA_LONG);

    private final SystemCall open =
            new SystemCall(
                    "open", FunctionDescriptor.of(JAVA_INT, ADDRESS, JAVA_INT), Linker.Option.firstVariadicArg(2));
    private final SystemCall setns = new SystemCall("setns", FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_INT));
    private final SystemCall ioctl =
            new SystemCall(
                    "ioctl",
                    FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_LONG, ADDRESS),
                    Linker.Option.firstVariadicArg(2));
    private final SystemCall ppoll =
            new SystemCall("ppoll", FunctionDescriptor.of(JAVA_INT, ADDRESS, JAVA_LONG, ADDRESS, ADDRESS));
    private final SystemCall read = new SystemCall("read", TRANSFER);
    private final SystemCall write = new SystemCall("write", TRANSFER);
    private final SystemCall close = new SystemCall("close", FunctionDescriptor.of(JAVA_INT, JAVA_INT));

    private final Arena arena = Arena.ofAuto();
    private final MemorySegment buffer = arena.allocate(BUFFER_BYTES);
    private final MemorySegment pollfd = arena.allocate(JAVA_INT, 2);
    private final MemorySegment timespec = arena.allocate(JAVA_LONG, 2);
    private final int descriptor;

    /**
     * Creates the interface, which exists until it is closed. This moves the calling thread into the namespace for
     * good, so call it on a platform thread that opens no socket and starts no other thread.
     */
    TunDevice(NetworkNamespace namespace, String name) throws IOException {
        enter(namespace);
        descriptor = open.call(arena.allocateFrom(DRIVER.toString()), O_RDWR | O_CLOEXEC);
        MemorySegment request = arena.allocate(IFREQ_BYTES, Long.BYTES);
        request.setString(0, name);
        request.set(JAVA_SHORT, IFREQ_FLAGS_OFFSET, (short) (IFF_TUN | IFF_NO_PI));
        try {
            ioctl.call(descriptor, TUNSETIFF, request);
        } catch (IOException e) {
            close.call(descriptor);
            throw e;
        }
        pollfd.set(JAVA_INT, 0, descriptor);
        pollfd.set(JAVA_SHORT, POLLFD_EVENTS_OFFSET, POLLIN);
    }

    private void enter(NetworkNamespace namespace) throws IOException {
        int file = open.call(arena.allocateFrom(namespace.file().toString()), O_RDONLY | O_CLOEXEC);
        try {
            setns.call(file, CLONE_NEWNET);
        } finally {
            close.call(file);
        }
    }

    /** Returns the next packet, or empty if none comes in time. */
    Optional<byte[]> read(Duration timeout) throws IOException {
        timespec.setAtIndex(JAVA_LONG, 0, timeout.toSeconds());
        timespec.setAtIndex(JAVA_LONG, 1, timeout.toNanosPart());
        if (ppoll.call(pollfd, 1L, timespec, MemorySegment.NULL) == 0) {
            return Optional.empty();
        }
        int length = read.call(descriptor, buffer, buffer.byteSize());
        return Optional.of(buffer.asSlice(0, length).toArray(JAVA_BYTE));
    }

    void write(byte[] packet) throws IOException {
        buffer.copyFrom(MemorySegment.ofArray(packet));
        write.call(descriptor, buffer, (long) packet.length);
    }

    @Override
    public void close() throws IOException {
        close.call(descriptor);
    }
}
