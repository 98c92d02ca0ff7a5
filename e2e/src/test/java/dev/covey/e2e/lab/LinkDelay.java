package dev.covey.e2e.lab;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.LockSupport;

/**
 * A long cable: what enters one network device leaves another a while later, both ways. Kernels have a queueing
 * discipline for it (tc-netem(8)), but not each is built with it.
 */
@SuppressWarnings("restricted") // only the kernel's own functions attach to a device
public final class LinkDelay {

    private static final int O_RDWR = 2;

    /** TUNSETIFF, IFF_TAP | IFF_NO_PI and {@code struct ifreq}: linux/if_tun.h, linux/if.h. */
    private static final long ATTACH = 0x400454ca;

    private static final short COMPLETE_FRAMES = 0x1002;
    private static final int REQUEST_BYTES = 40;
    private static final int FLAGS_AT = 16;

    private static final int LARGEST_FRAME = 1 << 16;

    private static final MethodHandle OPEN =
            function("open", ValueLayout.JAVA_INT, ValueLayout.ADDRESS, ValueLayout.JAVA_INT);
    private static final MethodHandle IOCTL =
            function("ioctl", ValueLayout.JAVA_INT, ValueLayout.JAVA_INT, ValueLayout.JAVA_LONG, ValueLayout.ADDRESS);
    private static final MethodHandle READ = transfer("read");
    private static final MethodHandle WRITE = transfer("write");

    private record Late(ByteBuffer frame, long due) {}

    private LinkDelay() {}

    /**
     * Joins two devices of kind tap, so many microseconds apart and with a share of lost frames, until it is killed.
     */
    public static void main(String[] arguments) throws IOException {
        long nanos = Duration.of(Long.parseLong(arguments[2]), java.time.temporal.ChronoUnit.MICROS)
                .toNanos();
        int near = attach(arguments[0]);
        int far = attach(arguments[1]);
        double loss = Double.parseDouble(arguments[3]);
        carry(near, far, nanos, loss);
        carry(far, near, nanos, loss);
    }

    private static int attach(String device) throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            int file = (int) OPEN.invokeExact(arena.allocateFrom("/dev/net/tun"), O_RDWR);
            MemorySegment request = arena.allocate(REQUEST_BYTES, 8);
            request.copyFrom(MemorySegment.ofArray(device.getBytes(StandardCharsets.US_ASCII)));
            request.set(ValueLayout.JAVA_SHORT, FLAGS_AT, COMPLETE_FRAMES);
            if (file < 0 || (int) IOCTL.invokeExact(file, ATTACH, request) < 0) {
                throw new IOException("The device " + device + " is in use");
            }
            return file;
        } catch (IOException | RuntimeException | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new IllegalStateException(e);
        }
    }

    private static void carry(int from, int to, long nanos, double loss) {
        BlockingQueue<Late> underWay = new LinkedBlockingQueue<>();
        Thread.ofPlatform().start(() -> take(from, nanos, loss, underWay));
        Thread.ofPlatform().start(() -> give(to, underWay));
    }

    private static void take(int device, long nanos, double loss, BlockingQueue<Late> underWay) {
        MemorySegment buffer = Arena.ofAuto().allocate(LARGEST_FRAME);
        for (long size = move(READ, device, buffer, LARGEST_FRAME);
                size > 0;
                size = move(READ, device, buffer, LARGEST_FRAME)) {
            if (ThreadLocalRandom.current().nextDouble() < loss) {
                continue;
            }
            byte[] frame = buffer.asSlice(0, size).toArray(ValueLayout.JAVA_BYTE);
            underWay.add(new Late(ByteBuffer.wrap(frame), System.nanoTime() + nanos));
        }
    }

    private static void give(int device, BlockingQueue<Late> underWay) {
        MemorySegment buffer = Arena.ofAuto().allocate(LARGEST_FRAME);
        try {
            while (true) {
                Late next = underWay.take();
                for (long wait = next.due - System.nanoTime(); wait > 0; wait = next.due - System.nanoTime()) {
                    LockSupport.parkNanos(wait);
                }
                buffer.copyFrom(MemorySegment.ofBuffer(next.frame));
                // A device that is down loses frames, as a cable does.
                long _ = move(WRITE, device, buffer, next.frame.capacity());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static long move(MethodHandle function, int device, MemorySegment bytes, long size) {
        try {
            return (long) function.invokeExact(device, bytes, size);
        } catch (RuntimeException | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new IllegalStateException(e);
        }
    }

    private static MethodHandle transfer(String name) {
        return function(name, ValueLayout.JAVA_LONG, ValueLayout.JAVA_INT, ValueLayout.ADDRESS, ValueLayout.JAVA_LONG);
    }

    private static MethodHandle function(String name, ValueLayout result, ValueLayout... arguments) {
        Linker linker = Linker.nativeLinker();
        return linker.downcallHandle(
                linker.defaultLookup().find(name).orElseThrow(), FunctionDescriptor.of(result, arguments));
    }
}
