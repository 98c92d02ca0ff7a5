package dev.covey.agent.guests.docker;

import dev.covey.agent.platform.host.HostPrograms;
import dev.covey.runtime.process.ExternalProgram;
import dev.covey.runtime.process.ProgramResult;
import dev.covey.runtime.process.RunningProgram;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.ProcessBuilder.Redirect;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Scanner;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import tools.jackson.databind.JsonNode;

/**
 * Reads a container's files directly, with find(1) and tar(1), also after the container has stopped. The engines' API
 * can only export all files at once. A child process has the container's root as its working directory, which keeps
 * that mount readable with every storage driver. For one thread.
 */
final class ContainerFiles implements AutoCloseable {

    private static final Pattern OCTAL_ESCAPE = Pattern.compile("\\\\([0-7]{3})");
    private static final long GOLDEN_RATIO = 0x9E3779B97F4A7C15L;

    private final HostPrograms programs;
    private final Process holder;
    private final Set<String> mounts;

    /** The root and the anonymous volumes on this worker, by mount point. */
    private final SortedMap<String, Path> trees;

    /**
     * A file of any type.
     *
     * @param name see {@link ContainerRoots#plain}
     * @param stamp changes with its content, owner, mode, hard link count and inode
     */
    record FileState(String name, long stamp, boolean directory, long bytes) {}

    /** Receives the files of a scan. */
    @FunctionalInterface
    interface FileSink {
        void accept(FileState file) throws IOException;
    }

    /** Opens the files of a running container, and throws if they do not look from here as they do inside. */
    ContainerFiles(JsonNode container, HostPrograms programs) throws IOException {
        Path process =
                Path.of("/proc", String.valueOf(container.at("/State/Pid").asLong(0)));
        this.programs = programs;
        this.mounts = mountPoints(process);
        this.trees = ContainerRoots.anonymousVolumes(container);
        if (!UserNamespaces.isKnown(process)
                || !mounts.containsAll(List.of("", "proc"))
                || !mounts.containsAll(trees.keySet())) {
            throw new IOException("the container has a foreign user namespace, a chroot or a volume behind a link");
        }
        this.holder = command(process.resolve("root"), List.of("cat")).startService();
        trees.put("", Path.of("/proc", String.valueOf(holder.pid()), "cwd"));
    }

    private static Set<String> mountPoints(Path process) throws IOException {
        return Files.readAllLines(process.resolve("mountinfo")).stream()
                .map(line -> OCTAL_ESCAPE
                        .matcher(line.split(" ", 6)[4])
                        .replaceAll(code ->
                                Matcher.quoteReplacement(Character.toString(Integer.parseInt(code.group(1), 8)))))
                .map(ContainerRoots::plain)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Nothing may be looked up relative to the working directory, whose content is the guest's. */
    private ExternalProgram command(Path directory, List<String> words) throws IOException {
        List<String> all = new ArrayList<>(words);
        all.set(
                0,
                programs.find(words.getFirst())
                        .orElseThrow(() -> new IOException(words.getFirst() + " is not installed"))
                        .toAbsolutePath()
                        .toString());
        return ExternalProgram.of(all)
                .directory(directory)
                .errorsTo(Redirect.DISCARD)
                .clearVariables();
    }

    /** Returns the directory of a file; empty for the root. */
    static String parent(String name) {
        return name.substring(0, Math.max(0, name.lastIndexOf('/')));
    }

    private String mountOf(String name) {
        String path = name;
        while (!mounts.contains(path)) {
            path = parent(path);
        }
        return path;
    }

    /** Returns whether a file is the container's own, and not in another mount such as /proc or Covey's volumes. */
    boolean isOwn(String name) {
        return !name.isEmpty() && trees.containsKey(mountOf(name));
    }

    /** Writes dirty pages. A later write through a memory mapping then changes the file's stamp again. */
    void flush() throws IOException {
        for (Path directory : trees.values()) {
            ProgramResult sync = command(directory, List.of("sync", "-f", ".")).run(HostPrograms.STORAGE_LIMIT);
            requireSuccess(sync.exitCode(), "sync");
        }
    }

    /** Visits all own files but sockets, and returns whether none was missed, as one can be while they change. */
    boolean scan(FileSink sink) throws IOException {
        boolean complete = true;
        for (Map.Entry<String, Path> tree : trees.entrySet()) {
            complete &= scan(tree.getKey(), tree.getValue(), sink);
        }
        return complete;
    }

    private boolean scan(String mount, Path directory, FileSink sink) throws IOException {
        String prefix = mount.isEmpty() ? "" : mount + "/";
        List<String> words = new ArrayList<>(List.of("find", "."));
        mounts.stream()
                .filter(other -> other.startsWith(prefix) && !other.equals(mount))
                .map(other -> "./" + other.substring(prefix.length()).replaceAll("[\\[\\]*?\\\\]", "\\\\$0"))
                .forEach(pattern -> words.addAll(List.of("-path", pattern, "-prune", "-o")));
        words.addAll(List.of("!", "-type", "s", "-printf", "%i %C@ %y %s %P\\0"));
        try (RunningProgram find = command(directory, words).start(HostPrograms.STORAGE_LIMIT);
                Scanner records = new Scanner(find.output(), StandardCharsets.UTF_8).useDelimiter("\0")) {
            if (!records.hasNext()) {
                throw new IOException("find has not even listed the directory itself");
            }
            while (records.hasNext()) {
                FileState file = parse(prefix, records.next());
                if (isOwn(file.name()) && mountOf(file.name()).equals(mount)) {
                    sink.accept(file);
                }
            }
            return find.awaitExit() == 0;
        }
    }

    private static FileState parse(String prefix, String printed) throws IOException {
        String[] fields = printed.split(" ", 5);
        try {
            long changedNanos = new BigDecimal(fields[1]).movePointRight(9).longValue();
            return new FileState(
                    ContainerRoots.plain(prefix + fields[4]),
                    Long.parseUnsignedLong(fields[0]) * GOLDEN_RATIO + changedNanos,
                    fields[2].equals("d"),
                    Long.parseLong(fields[3]));
        } catch (NumberFormatException | IndexOutOfBoundsException e) {
            throw new IOException("find printed something unexpected", e);
        }
    }

    /** Returns whether own files of a paused container exist, and none of their parents has become a symlink. */
    boolean areReachable(SortedSet<String> names) {
        try {
            return names.stream()
                    .allMatch(name -> Files.isDirectory(onWorker(parent(name)), LinkOption.NOFOLLOW_LINKS)
                            && Files.exists(onWorker(name), LinkOption.NOFOLLOW_LINKS));
        } catch (InvalidPathException _) {
            return false;
        }
    }

    private Path onWorker(String name) {
        String mount = mountOf(name);
        String within = name.substring(mount.length());
        return Path.of(trees.get(mount) + "/./" + within);
    }

    /**
     * Adds own files to an archive, directories without their content. The container must be stopped or paused: a
     * running one could replace a directory with a symlink to the worker's files meanwhile.
     *
     * @param names with all their parents
     * @param list a scratch file
     */
    void archive(SortedSet<String> names, Path list, TarArchiveOutputStream to) throws IOException {
        Map<String, List<String>> byMount =
                names.stream().collect(Collectors.groupingBy(this::mountOf, TreeMap::new, Collectors.toList()));
        for (Map.Entry<String, List<String>> tree : byMount.entrySet()) {
            String prefix = tree.getKey().isEmpty() ? "" : tree.getKey() + "/";
            Files.writeString(
                    list,
                    tree.getValue().stream()
                            .map(name -> "./" + name.substring(Math.min(name.length(), prefix.length())) + "\0")
                            .collect(Collectors.joining()));
            RunningProgram tar = command(
                            Objects.requireNonNull(trees.get(tree.getKey())),
                            List.of(("tar --create --file=- --format=posix --blocking-factor=1 --numeric-owner --xattrs"
                                            + " --xattrs-include=security.capability --xattrs-include=user.*"
                                            + " --no-recursion --null --files-from=-")
                                    .split(" ", -1)))
                    .inputFrom(list)
                    .start(HostPrograms.STORAGE_LIMIT);
            try (tar;
                    InputStream content = new CompleteArchive(tar.output())) {
                ContainerRoots.append(content, prefix, List.of(), _ -> {}, to);
                content.transferTo(OutputStream.nullOutputStream());
                requireSuccess(tar.awaitExit(), "tar");
            } finally {
                Files.deleteIfExists(list);
            }
        }
    }

    private static void requireSuccess(int code, String program) throws IOException {
        if (code != 0) {
            throw new IOException("%s exited with code %d".formatted(program, code));
        }
    }

    /** Releases the container's root. If the agent dies, the child's input closes and it ends by itself. */
    @Override
    public void close() {
        holder.destroyForcibly().onExit().join();
    }
}
