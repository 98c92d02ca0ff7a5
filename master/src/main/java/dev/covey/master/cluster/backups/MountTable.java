package dev.covey.master.cluster.backups;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What is mounted on this machine, and what should be. It touches no mounted file system, which might hang. Pure.
 *
 * @param mounted lines of proc_pid_mountinfo(5)
 * @param configured lines of fstab(5)
 */
record MountTable(List<String> mounted, List<String> configured) {

    /** These are on a disk of their own on some masters only, and are no sign of a disk for backups. */
    private static final Set<String> SYSTEM =
            Set.of("/", "/var", "/var/lib", "/var/tmp", "/tmp", "/home", "/root", "/usr", "/opt");

    private static final Pattern ESCAPE = Pattern.compile("\\\\([0-7]{3})");

    private static final Pattern WITHOUT_FILES = Pattern.compile(" - (proc|sysfs|devpts|cgroup2?) ");

    private record Mount(String device, Path point, boolean takesFiles) {}

    static MountTable read() {
        return new MountTable(lines("/proc/self/mountinfo"), lines("/etc/fstab"));
    }

    private static List<String> lines(String file) {
        try {
            return new String(Files.readAllBytes(Path.of(file)), UTF_8).lines().toList();
        } catch (IOException e) {
            return List.of();
        }
    }

    private static Path path(String field) {
        return Path.of(ESCAPE.matcher(field)
                        .replaceAll(code ->
                                Matcher.quoteReplacement(Character.toString(Integer.parseInt(code.group(1), 8)))))
                .normalize();
    }

    /** Returns the mounts that contain a directory, the innermost last. */
    private List<Mount> around(Path directory) {
        return mounted.stream()
                .map(MountTable::mount)
                .filter(mount -> directory.startsWith(mount.point()))
                .sorted(Comparator.comparingInt(mount -> mount.point().getNameCount()))
                .toList();
    }

    private static Mount mount(String line) {
        String[] fields = line.split(" ", -1);
        // A disk may yet be mounted below a root that is read-only.
        boolean readOnly = fields[5].matches("ro(,.*)?") && !fields[4].equals("/");
        return new Mount(
                fields[2],
                path(fields[4]),
                !readOnly && !WITHOUT_FILES.matcher(line).find());
    }

    /** Returns whether files can be created in the file system of a directory. */
    boolean takesFiles(Path directory) {
        List<Mount> mounts = around(directory.normalize());
        return mounts.isEmpty() || mounts.getLast().takesFiles();
    }

    /** Returns where the file system of a directory is mounted, unless that is one of the system's own. */
    Optional<String> ownMountPoint(Path directory) {
        List<Mount> mounts = around(directory.normalize());
        // The sandbox of a service binds directories onto themselves.
        return mounts.stream()
                .filter(mount -> mount.device().equals(mounts.getLast().device()))
                .findFirst()
                .map(mount -> mount.point().toString())
                .filter(point -> !SYSTEM.contains(point));
    }

    /**
     * Refuses a directory whose disk is missing, because its files would end up on the disk below.
     *
     * @param known a mount point that fstab need not list
     */
    void requireMounted(Path directory, Optional<String> known) throws IOException {
        Stream<Path> listed = configured.stream()
                .map(line -> line.strip().split("\\s+", -1))
                .filter(fields -> fields.length > 1 && !fields[0].startsWith("#") && fields[1].startsWith("/"))
                .map(fields -> path(fields[1]))
                .filter(point -> !SYSTEM.contains(point.toString()));
        Optional<Path> missing = Stream.concat(listed, known.map(Path::of).stream())
                .filter(directory::startsWith)
                .filter(point -> around(point).stream().map(Mount::point).noneMatch(point::equals))
                .findFirst();
        if (missing.isPresent()) {
            throw new IOException(
                    "%s is not mounted on the active master. Mount it, or set the destination again with 'covey backup schedule --to'"
                            .formatted(missing.get()));
        }
    }
}
