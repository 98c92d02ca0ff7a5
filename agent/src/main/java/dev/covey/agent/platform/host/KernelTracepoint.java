package dev.covey.agent.platform.host;

import java.io.Closeable;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Receives the events of one kernel tracepoint from all processors, through the ring buffers of perf_event_open(2). The
 * kernel never waits for the reader, and leaves nothing behind when this process ends. Needs root. One thread may call
 * {@link #await} while another calls {@link #drain}; closing must overlap with neither.
 */
public final class KernelTracepoint implements Closeable {
    private static final int PERF_EVENT_OPEN = System.getProperty("os.arch", "").equals("aarch64") ? 241 : 298;
    private static final int TYPE_TRACEPOINT = 2;
    private static final int SAMPLE_RAW = 1 << 10;
    private static final int WAKE_AT_WATERMARK = 1 << 14;
    private static final int CLOSE_ON_EXEC = 8;
    private static final int SET_FILTER = 0x40082406;
    private static final int READ_WRITE = 3;
    private static final int MAP_SHARED = 1;
    private static final int POLLIN = 1;
    private static final int RECORD_SAMPLE = 9;

    /** The offsets of {@code data_head} and {@code data_tail} in {@code perf_event_mmap_page}. */
    private static final int HEAD = 1024;

    private static final int TAIL = 1032;

    /** In a sample, the record's header and the event's size precede the event. */
    private static final int EVENT_OFFSET = 12;

    /** For each processor. It holds 16,000 events of the block layer. */
    private static final int RING_BYTES = 1 << 20;

    private static final int MAX_RECORD_BYTES = 512;

    /** The kernel's description of an event. The host may not have mounted tracefs, and need not afterwards. */
    private static final String READ_FORMAT =
            "file=/sys/kernel/tracing/events/$0/format; [ -e $file ] || mount -t tracefs tracefs /sys/kernel/tracing; cat $file";

    private final LibraryCalls library = new LibraryCalls(Arena.ofAuto());
    private final List<Long> descriptors = new ArrayList<>();
    private final List<MemorySegment> rings = new ArrayList<>();
    private final String format;

    /**
     * Starts to record events.
     *
     * @param event such as {@code block/block_rq_complete}
     * @param filter in the syntax of the kernel's Documentation/trace/events.rst; the first events may escape it
     * @throws IOException if this kernel lacks the tracepoint, or does not allow it
     */
    public KernelTracepoint(String event, String filter, HostPrograms programs) throws IOException {
        format = programs.output("unshare", "--mount", "sh", "-c", READ_FORMAT, event);
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment attributes = attributes(arena, described("ID: (\\d+)"));
            for (int processor : onlineProcessors()) {
                long descriptor = library.call(
                        "syscall", PERF_EVENT_OPEN, attributes.address(), -1, processor, -1, CLOSE_ON_EXEC);
                descriptors.add(descriptor);
                library.call(
                        "ioctl",
                        descriptor,
                        SET_FILTER,
                        arena.allocateFrom(filter).address());
                rings.add(map(descriptor));
            }
        } catch (IOException e) {
            close();
            throw e;
        }
    }

    /** Returns the first version of {@code perf_event_attr}. */
    private static MemorySegment attributes(Arena arena, int tracepoint) {
        MemorySegment attributes = arena.allocate(64, Long.BYTES);
        attributes
                .asByteBuffer()
                .order(ByteOrder.nativeOrder())
                .putInt(TYPE_TRACEPOINT)
                .putInt(64)
                .putLong(tracepoint)
                .putLong(1) // sample_period: every event
                .putLong(SAMPLE_RAW)
                .putLong(0) // read_format
                .putLong(WAKE_AT_WATERMARK)
                .putInt(RING_BYTES / 16);
        return attributes;
    }

    private static int[] onlineProcessors() throws IOException {
        return Stream.of(Files.readString(Path.of("/sys/devices/system/cpu/online"))
                        .strip()
                        .split(","))
                .map(range -> range.split("-"))
                .flatMapToInt(ends ->
                        IntStream.rangeClosed(Integer.parseInt(ends[0]), Integer.parseInt(ends[ends.length - 1])))
                .toArray();
    }

    // The mapping has this size until close().
    @SuppressWarnings("restricted")
    private MemorySegment map(long descriptor) throws IOException {
        long bytes = library.call("getpagesize") + RING_BYTES;
        return MemorySegment.ofAddress(library.callForLong("mmap", 0, bytes, READ_WRITE, MAP_SHARED, descriptor, 0))
                .reinterpret(bytes);
    }

    /** Returns the position of a field in an event. Throws unless this kernel has the field with this size. */
    public int offsetOf(String field, int bytes) throws IOException {
        return described(" %s;\\s+offset:(\\d+);\\s+size:%d;".formatted(field, bytes));
    }

    private int described(String pattern) throws IOException {
        Matcher found = Pattern.compile(pattern).matcher(format);
        if (!found.find()) {
            throw new IOException("The kernel's tracepoint has an unknown format.");
        }
        return Integer.parseInt(found.group(1));
    }

    /** Blocks until many events are waiting, or for at most this long. */
    public void await(Duration timeout) throws IOException {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment polled = arena.allocateFrom(
                    ValueLayout.JAVA_INT,
                    descriptors.stream()
                            .flatMapToInt(each -> IntStream.of(each.intValue(), POLLIN))
                            .toArray());
            new LibraryCalls(arena).call("poll", polled.address(), descriptors.size(), timeout.toMillis());
        }
    }

    /**
     * Passes on all waiting events, in no particular order. Each buffer is valid only during the call.
     *
     * @return false if the kernel may have dropped events since the last call
     */
    public boolean drain(Consumer<ByteBuffer> events) {
        boolean complete = true;
        for (MemorySegment ring : rings) {
            complete &= drain(ring, events);
        }
        return complete;
    }

    private static boolean drain(MemorySegment ring, Consumer<ByteBuffer> events) {
        ByteBuffer data =
                ring.asSlice(ring.byteSize() - RING_BYTES).asByteBuffer().order(ByteOrder.nativeOrder());
        byte[] record = new byte[MAX_RECORD_BYTES];
        ByteBuffer event =
                ByteBuffer.wrap(record).position(EVENT_OFFSET).slice().order(ByteOrder.nativeOrder());
        long tail = ring.get(ValueLayout.JAVA_LONG, TAIL);
        long head = ring.get(ValueLayout.JAVA_LONG, HEAD);
        VarHandle.acquireFence();
        for (long position = tail; position < head; ) {
            int start = (int) (position % RING_BYTES);
            int size = data.getChar(start + 6);
            if (data.getInt(start) == RECORD_SAMPLE) {
                int used = Math.min(size, MAX_RECORD_BYTES);
                int first = Math.min(used, RING_BYTES - start);
                data.get(start, record, 0, first).get(0, record, first, used - first);
                events.accept(event);
            }
            position += size;
        }
        VarHandle.fullFence();
        ring.set(ValueLayout.JAVA_LONG, TAIL, head);
        VarHandle.fullFence();
        // The kernel reports a loss only with the next event, so the ring's level must show it.
        return ring.get(ValueLayout.JAVA_LONG, HEAD) - tail < RING_BYTES - MAX_RECORD_BYTES;
    }

    @Override
    public void close() throws IOException {
        for (MemorySegment ring : rings) {
            library.call("munmap", ring.address(), ring.byteSize());
        }
        rings.clear();
        for (long descriptor : descriptors) {
            library.call("close", descriptor);
        }
        descriptors.clear();
    }
}
