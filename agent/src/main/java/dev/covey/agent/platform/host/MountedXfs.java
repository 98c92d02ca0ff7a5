package dev.covey.agent.platform.host;

import java.io.Closeable;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Measures, limits, syncs and thaws a mounted XFS. For one thread. While it is open, the file system stays mounted.
 *
 * <p>XFS cannot shrink, but it keeps a pool of blocks from its users, whose size can change at any time
 * (ioctl_xfs_getresblks(2)). A write beyond the limit then fails with ENOSPC, as on any full file system, whereas a
 * full disk below XFS would lose writes that it has accepted. The limit lasts until the last unmount.
 */
public final class MountedXfs implements Closeable {
    private static final int CLOSE_ON_EXEC = 0x80000;
    private static final long GEOMETRY_V1 = 0x80705864L;
    private static final long COUNTS = 0x80205871L;
    private static final long GET_RESERVED_BLOCKS = 0x80105873L;
    private static final long SET_RESERVED_BLOCKS = 0xC0105872L;
    private static final int GEOMETRY_BYTES = 112;
    private static final int DATA_BLOCKS_OFFSET = 32;
    private static final int FLAGS_OFFSET = 92;
    private static final int HAS_REVERSE_MAP = 1 << 19;
    private static final long THAW = 0xC0045878L;
    private static final int EINVAL = 22;
    private static final int EROFS = 30;

    /** The most that XFS reserves by itself. */
    private static final long DEFAULT_RESERVED_BLOCKS = 8192;

    /** The share of its size that XFS sets aside for its trees to grow, as measured; it has no call that tells. */
    private static final double TREES = 0.007;

    private static final double TREES_WITH_REVERSE_MAP = 0.0191;

    /** The results of {@link #hiddenBlocks}, which depend only on the kernel and the geometry. */
    private static final Map<Geometry, Long> HIDDEN_BLOCKS = new ConcurrentHashMap<>();

    private final Arena arena = Arena.ofAuto();
    private final LibraryCalls library = new LibraryCalls(arena);
    private final long descriptor;

    /**
     * The space of a file system.
     *
     * @param filledBytes what its files and its log take, including writes that are only in memory yet
     * @param ownBytes what XFS keeps for itself without a limit
     */
    public record XfsSpace(long filledBytes, long ownBytes) {
        /** Returns what can be written once it fills a disk of this size, and has this limit. */
        public long freeBytes(long diskBytes, long limitBytes) {
            return Math.max(0, Math.min(diskBytes - ownBytes, limitBytes) - filledBytes);
        }
    }

    private record Geometry(long blockBytes, long blocks, long usableBytes) {
        long usuallyReserved() {
            return Math.min(DEFAULT_RESERVED_BLOCKS, blocks / 20);
        }

        long ownBytes() {
            return (blocks + usuallyReserved()) * blockBytes - usableBytes;
        }
    }

    /**
     * Opens a directory of a file system.
     *
     * @param device as MAJOR:MINOR; it is checked, because a container can change where a path of its own leads
     */
    public MountedXfs(Path directory, String device) throws IOException {
        descriptor = library.call("open", arena.allocateFrom(directory + "/.").address(), CLOSE_ON_EXEC, 0);
        try {
            if (!FileStatus.of(opened()).device().equals(device)) {
                throw new IOException("%s is not on the device %s.".formatted(directory, device));
            }
        } catch (IOException e) {
            close();
            throw e;
        }
    }

    private Path opened() {
        return Path.of("/proc/self/fd/" + descriptor);
    }

    /** Lets the file system be filled up to so many bytes. Waits while it is frozen. A read-only mount cannot. */
    public void limit(long bytes) throws IOException {
        Geometry geometry = geometry();
        long usual = geometry.usuallyReserved();
        if (!HIDDEN_BLOCKS.containsKey(geometry)) {
            reserve(usual, usual); // they can be measured only while more than them is free
        }
        reserve(
                Math.max(usual, (geometry.usableBytes() - bytes) / geometry.blockBytes() - hiddenBlocks(geometry)),
                usual);
    }

    private void reserve(long wanted, long usual) throws IOException {
        MemorySegment reserved = reserved();
        long present = reserved.getAtIndex(ValueLayout.JAVA_LONG, 0);
        if (present == wanted || (wanted == usual && present <= DEFAULT_RESERVED_BLOCKS)) {
            return;
        }
        reserved.setAtIndex(ValueLayout.JAVA_LONG, 0, wanted);
        try {
            library.call("ioctl", descriptor, SET_RESERVED_BLOCKS, reserved.address());
        } catch (LibraryCalls.CallException e) {
            if (e.errno() != EROFS) {
                throw e;
            }
        }
    }

    /** Writes what is only in memory to the disk. */
    public void sync() throws IOException {
        library.call("syncfs", descriptor);
    }

    /** Ends a freeze, and returns whether there was one. */
    public boolean thaw() throws IOException {
        try {
            return library.call("ioctl", descriptor, THAW, 0) == 0;
        } catch (LibraryCalls.CallException e) {
            if (e.errno() != EINVAL) {
                throw e;
            }
            return false;
        }
    }

    /** Returns its space; empty while it is frozen, because XFS then gives up its reserved blocks. */
    public Optional<XfsSpace> space() throws IOException {
        long[] before = reserved().toArray(ValueLayout.JAVA_LONG);
        long shown = shownFreeBytes();
        if (before[0] == 0 || reserved().getAtIndex(ValueLayout.JAVA_LONG, 0) == 0) {
            return Optional.empty();
        }
        Geometry geometry = geometry();
        long hidden = hiddenBlocks(geometry) * geometry.blockBytes();
        long free = Math.max(shown / 2, shown - hidden);
        long filled = geometry.usableBytes() - hidden - before[1] * geometry.blockBytes() - free;
        return Optional.of(new XfsSpace(Math.max(0, filled), geometry.ownBytes() + hidden));
    }

    /** Some kernels let the figure wrap around when nothing is free. */
    private long shownFreeBytes() throws IOException {
        return Math.max(0, FileSystemRoom.of(opened()).usableBytes());
    }

    /**
     * Returns the blocks that statvfs(3) shows as free, although nothing can be written to them. Linux 6.18 has none.
     * Linux 7.3 has about 0.8 % of the disk, and shows as many of them as there are blocks that are really free.
     */
    private long hiddenBlocks(Geometry geometry) throws IOException {
        Long known = HIDDEN_BLOCKS.get(geometry);
        if (known != null) {
            return known;
        }
        MemorySegment counts = arena.allocate(ValueLayout.JAVA_LONG, 4);
        library.call("ioctl", descriptor, COUNTS, counts.address());
        long free = Math.max(0, counts.getAtIndex(ValueLayout.JAVA_LONG, 0));
        long hidden = Math.max(0, shownFreeBytes() / geometry.blockBytes() - free);
        if (hidden < free / 2) {
            HIDDEN_BLOCKS.put(geometry, hidden);
        }
        return hidden;
    }

    /** Returns the blocks that it is to reserve, and those that it has got. */
    private MemorySegment reserved() throws IOException {
        MemorySegment result = arena.allocate(ValueLayout.JAVA_LONG, 2);
        library.call("ioctl", descriptor, GET_RESERVED_BLOCKS, result.address());
        return result;
    }

    private Geometry geometry() throws IOException {
        MemorySegment result = arena.allocate(GEOMETRY_BYTES, Long.BYTES);
        library.call("ioctl", descriptor, GEOMETRY_V1, result.address());
        long blockBytes = result.get(ValueLayout.JAVA_INT, 0);
        long blocks = result.get(ValueLayout.JAVA_LONG, DATA_BLOCKS_OFFSET);
        boolean reverseMap = (result.get(ValueLayout.JAVA_INT, FLAGS_OFFSET) & HAS_REVERSE_MAP) != 0;
        double usable = 1 - (reverseMap ? TREES_WITH_REVERSE_MAP : TREES);
        return new Geometry(blockBytes, blocks, (long) (usable * (double) (blocks * blockBytes)));
    }

    @Override
    public void close() throws IOException {
        library.call("close", descriptor);
    }
}
