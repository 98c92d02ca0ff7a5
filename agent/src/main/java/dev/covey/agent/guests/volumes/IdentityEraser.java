package dev.covey.agent.guests.volumes;

import dev.covey.agent.platform.host.HostPrograms;
import dev.covey.runtime.process.ExternalProgram;
import dev.covey.runtime.process.RunningProgram;
import dev.covey.runtime.process.TimeLimit;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Erases the {@link IdentityFiles} from the ext2, ext3 and ext4 file systems of a raw disk. It also erases the remains
 * of files that were deleted earlier. Nothing is mounted, and no file name from the guest goes into a command. Instead,
 * debugfs clears inodes by number, and e2fsck frees what they leave behind. Blocks.
 */
record IdentityEraser(ConfinedDisk disk, HostPrograms programs) {

    private static final int MAX_PARTITIONS = 128;
    private static final int MAX_INODES = 200_000;
    private static final int MAX_DEPTH = 64;
    private static final int QUOTED_LINES = 4;
    private static final TimeLimit TIME_LIMIT = TimeLimit.of(Duration.ofHours(1));

    /** As deep as {@code var/lib/NAME/NAME/.ssh}. Only directories that are removed are read further. */
    private static final int SEARCH_DEPTH = 5;

    private static final long ROOT_INODE = 2;
    private static final Pattern LISTING = Pattern.compile("debugfs: ls -p <([0-9]{1,10})>");

    /** Inode, type, mode, owner, group and name. An unused entry has inode 0. */
    private static final Pattern ENTRY =
            Pattern.compile("/([1-9][0-9]{0,9})/([0-7]{2})[0-7]{4}/[^/]*/[^/]*/(?!\\.\\.?/)([^/]+)/.*", Pattern.DOTALL);

    /** e2fsck's highest exit code for a file system that is now consistent. */
    private static final int REPAIRED = 3;

    private static final int ANY_CODE = 123;

    void erase() throws IOException {
        for (long offset : partitions()) {
            List<String> type = new ArrayList<>();
            run(ANY_CODE, List.of(), type::add, "blkid", "-p", "-O" + offset, "-ovalue", "-sTYPE", disk.path());
            if (type.stream().anyMatch(line -> line.matches("ext[234]"))) {
                erase(disk.path() + "?offset=" + offset);
            }
        }
    }

    /** Returns where each partition starts, in bytes; a disk without a table is one partition. */
    private List<Long> partitions() throws IOException {
        List<Long> offsets = new ArrayList<>();
        Consumer<String> sector = line -> {
            if (line.matches("[0-9]{1,15}") && offsets.size() < MAX_PARTITIONS) {
                offsets.add(Long.parseLong(line) * 512);
            }
        };
        run(ANY_CODE, List.of(), sector, "partx", "--raw", "--noheadings", "--output=START", disk.path());
        return offsets.isEmpty() ? List.of(0L) : offsets;
    }

    /** The first check replays the journal of a running guest. Only one that repairs nothing discards free blocks. */
    private void erase(String fileSystem) throws IOException {
        run(REPAIRED, List.of(), _ -> {}, "e2fsck", "-fy", fileSystem);
        run(0, edits(fileSystem), _ -> {}, "debugfs", "-w", "-f-", fileSystem);
        run(REPAIRED, List.of(), _ -> {}, "e2fsck", "-fy", fileSystem);
        run(0, List.of(), _ -> {}, "e2fsck", "-fy", "-Ediscard", fileSystem);
    }

    /** Reads the tree level by level, and returns the commands for debugfs. */
    private List<String> edits(String fileSystem) throws IOException {
        List<String> edits = new ArrayList<>();
        Map<Long, String> directories = Map.of(ROOT_INODE, "");
        for (int depth = 1; !directories.isEmpty(); depth++) {
            Level level = new Level(directories, depth < SEARCH_DEPTH, edits);
            List<String> listings =
                    directories.keySet().stream().map("ls -p <%d>"::formatted).toList();
            run(0, listings, level, "debugfs", "-f-", fileSystem);
            if (depth > MAX_DEPTH || level.isFull()) {
                throw new IOException("The disk has too many directories to search it for the guest's keys.");
            }
            directories = level.below;
        }
        return edits;
    }

    /** Reads the listings of directories, whose paths it knows by inode. */
    private static final class Level implements Consumer<String> {

        private final Map<Long, String> directories;
        private final boolean searchesBelow;
        private final List<String> edits;
        private final Map<Long, String> below = new TreeMap<>();
        private String directory = "";

        Level(Map<Long, String> directories, boolean searchesBelow, List<String> edits) {
            this.directories = directories;
            this.searchesBelow = searchesBelow;
            this.edits = edits;
        }

        boolean isFull() {
            return below.size() + edits.size() > MAX_INODES;
        }

        @Override
        public void accept(String line) {
            Matcher listing = LISTING.matcher(line);
            Matcher entry = ENTRY.matcher(line);
            if (listing.matches()) {
                directory = directories.getOrDefault(Long.valueOf(listing.group(1)), "");
            } else if (entry.matches() && !isFull()) {
                visit(Long.parseLong(entry.group(1)), entry.group(2), directory + entry.group(3));
            }
        }

        private void visit(long inode, String type, String path) {
            boolean removed = anywhere(path, IdentityFiles::isRemoved);
            if (removed) {
                edits.add("clri <%d>".formatted(inode));
            } else if (type.equals("10") && anywhere(path, IdentityFiles::isEmptied)) {
                edits.addAll(List.of("punch <%d> 0".formatted(inode), "sif <%d> size 0".formatted(inode)));
            }
            if (type.equals("04") && (removed || searchesBelow)) {
                below.put(inode, path + "/");
            }
        }

        /** A partition does not say where the guest mounts it. */
        private static boolean anywhere(String path, Predicate<String> test) {
            return Stream.of("", "var/", "home/").anyMatch(mount -> test.test(mount + path));
        }
    }

    /** Runs a confined program, and hands each line that it prints to the caller. */
    private void run(int highestCode, List<String> input, Consumer<String> output, String... words) throws IOException {
        Path program = programs.find(words[0])
                .orElseThrow(() -> new IOException(
                        "The worker lacks %s. Run 'apt install e2fsprogs util-linux' there.".formatted(words[0])));
        List<String> command = new ArrayList<>(List.of(program.toString()));
        command.addAll(List.of(words).subList(1, words.length));
        Path script = Files.write(disk.file().resolveSibling("input"), input);
        RunningProgram process = ExternalProgram.of(disk.command(command))
                .keepVariables("PATH"::equals)
                .inputFrom(script)
                .start(TIME_LIMIT);
        Deque<String> last = new ArrayDeque<>();
        try (process;
                var lines = new BufferedReader(new InputStreamReader(process.output(), StandardCharsets.ISO_8859_1))) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                output.accept(line);
                last.add(line.replaceAll("[^ -~]", "?"));
                if (last.size() > QUOTED_LINES) {
                    last.remove();
                }
            }
            if (process.awaitExit() > highestCode) {
                throw new IOException(
                        "Cannot remove the guest's keys: %s failed: %s".formatted(words[0], String.join(" ", last)));
            }
        } finally {

            Files.delete(script);
        }
    }
}
