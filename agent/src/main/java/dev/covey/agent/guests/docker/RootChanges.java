package dev.covey.agent.guests.docker;

import java.io.BufferedInputStream;
import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;

/**
 * Finds what a container has changed since its files were exported. It either updates the export, or writes the changes
 * as an image layer, in which a deletion is a whiteout (OCI Image Format 1.1, "Layer Changeset"). For one thread.
 */
final class RootChanges implements AutoCloseable {

    /** Each takes about 200 bytes of the heap. */
    private static final int MAX_FILES = 200_000;

    /** The stamp of an exported file that appeared after the scan. */
    private static final long UNKNOWN = 0;

    private final ContainerFiles files;
    private final Map<String, Long> scanned = new HashMap<>();

    /** The files that the export has, with their stamps from before it. */
    private final Map<String, Long> exported = new HashMap<>();

    /** The export's hard links, with the file that has their content there. */
    private final Map<String, String> links = new HashMap<>();

    /** The files that {@link #writeChangedFiles} has written again, or has found to be deleted. */
    private final Set<String> outdated = new HashSet<>();

    /** What {@link #changedBytes} has last found, if it has seen all files. */
    private Optional<Difference> recent = Optional.empty();

    /** How the files differ from the export. */
    private final class Difference {
        final NavigableSet<String> changed = new TreeSet<>();
        final Set<String> deleted = new HashSet<>(exported.keySet());
        final Set<String> directories = new HashSet<>(Set.of(""));
        long bytes;

        void add(ContainerFiles.FileState file) throws IOException {
            deleted.remove(file.name());
            if (file.directory()) {
                directories.add(file.name());
            }
            if (file.stamp() != exported.getOrDefault(file.name(), UNKNOWN)) {
                changed.add(file.name());
                bytes += file.bytes();
            }
            checkCount(changed.size());
        }
    }

    /** Takes over the files; {@link #beforeExport} comes next. */
    RootChanges(ContainerFiles files) {
        this.files = files;
    }

    /** Records the state of all files. What changes from now on counts as changed, whether the export has it or not. */
    void beforeExport() throws IOException {
        var _ = files.scan(file -> {
            scanned.put(file.name(), file.stamp());
            checkCount(scanned.size());
        });
        files.flush();
    }

    /** Records which files the export has. */
    void afterExport(Path export) throws IOException {
        try (TarArchiveInputStream tar = openTar(export)) {
            for (TarArchiveEntry entry = tar.getNextEntry(); entry != null; entry = tar.getNextEntry()) {
                String name = ContainerRoots.plain(entry.getName());
                if (files.isOwn(name)) {
                    exported.put(name, Objects.requireNonNullElse(scanned.remove(name), UNKNOWN));
                    if (entry.isLink()) {
                        links.put(name, ContainerRoots.plain(entry.getLinkName()));
                    }
                }
                checkCount(exported.size());
            }
        }
        scanned.clear();
    }

    private static TarArchiveInputStream openTar(Path file) throws IOException {
        return new TarArchiveInputStream(new BufferedInputStream(Files.newInputStream(file)));
    }

    private static void checkCount(int count) throws IOException {
        if (count > MAX_FILES) {
            throw new IOException("the container has more than %d files".formatted(MAX_FILES));
        }
    }

    /** Writes what it knows of the export, so that {@link #readFrom} can go on from the result of {@link #merge}. */
    void writeTo(DataOutput index) throws IOException {
        outdated.forEach(name -> exported.put(name, UNKNOWN));
        index.writeInt(exported.size());
        for (Map.Entry<String, Long> file : exported.entrySet()) {
            index.writeUTF(file.getKey());
            index.writeLong(file.getValue());
            index.writeUTF(links.getOrDefault(file.getKey(), ""));
        }
    }

    /** Takes the place of {@link #beforeExport} and {@link #afterExport}, for an earlier export. */
    void readFrom(DataInput index) throws IOException {
        for (int left = index.readInt(); left > 0; left--) {
            String name = index.readUTF();
            exported.put(name, index.readLong());
            String target = index.readUTF();
            if (!target.isEmpty()) {
                links.put(name, target);
            }
        }
    }

    /** Returns the size of the files that have changed so far. */
    long changedBytes() throws IOException {
        Difference difference = new Difference();
        recent = files.scan(difference::add) ? Optional.of(difference) : Optional.empty();
        return difference.bytes;
    }

    private Difference finalDifference() throws IOException {
        Difference difference = new Difference();
        if (!files.scan(difference::add)) {
            throw new IOException("find cannot read all files");
        }
        return difference;
    }

    /** Writes a tar file of the changed files, for {@link #merge}. The container must be paused. */
    void writeChangedFiles(Path file) throws IOException {
        archive(toArchive(finalDifference()), file);
    }

    /** The same for those that {@link #changedBytes} has found, which needs no scan while the container is paused. */
    void writeRecentlyChangedFiles(Path file) throws IOException {
        Optional<NavigableSet<String>> names = recent.map(this::toArchive).filter(files::areReachable);
        archive(names.isPresent() ? names.get() : toArchive(finalDifference()), file);
    }

    /** Returns the files of the export that are deleted, or that the changed files replace. */
    Set<String> outdated() {
        return Set.copyOf(outdated);
    }

    private NavigableSet<String> toArchive(Difference difference) {
        outdated.clear();
        outdated.addAll(difference.changed);
        outdated.addAll(difference.deleted);

        // In an overlay, a hard link keeps its stamp when the file that it names is replaced.
        Stream<String> orphans =
                links.keySet().stream().filter(link -> outdated.contains(links.get(link)) && !outdated.contains(link));
        NavigableSet<String> names = withParents(Stream.concat(difference.changed.stream(), orphans));
        outdated.addAll(names);
        return names;
    }

    private void archive(NavigableSet<String> names, Path file) throws IOException {
        try (TarArchiveOutputStream tar = ContainerRoots.createTar(file)) {
            files.archive(names, Path.of(file + ".list"), tar);
        }
    }

    private NavigableSet<String> withParents(Stream<String> names) {
        return names.flatMap(name -> Stream.iterate(name, path -> !path.isEmpty(), ContainerFiles::parent))
                .filter(files::isOwn)
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Writes the export with the changed files. Those come last, so that the rest is where it was in other copies. */
    static void merge(Path export, Set<String> outdated, Path changedFiles, Path to) throws IOException {
        try (TarArchiveOutputStream tar = ContainerRoots.createTar(to)) {
            copy(export, outdated, tar);
            copy(changedFiles, Set.of(), tar);
        }
    }

    private static void copy(Path file, Set<String> except, TarArchiveOutputStream to) throws IOException {
        try (TarArchiveInputStream from = openTar(file)) {
            for (TarArchiveEntry entry = from.getNextEntry(); entry != null; entry = from.getNextEntry()) {
                if (!except.contains(ContainerRoots.plain(entry.getName()))) {
                    to.putArchiveEntry(entry);
                    from.transferTo(to);
                    to.closeArchiveEntry();
                }
            }
        }
    }

    /** Writes the layer. The container must have stopped. */
    void write(Path layer) throws IOException {
        Difference difference = finalDifference();
        List<String> deleted = difference.deleted.stream()
                .filter(name -> difference.directories.contains(ContainerFiles.parent(name)))
                .sorted()
                .toList();
        // An engine gives a directory that the layer does not name a default owner and mode.
        NavigableSet<String> names = withParents(
                Stream.concat(difference.changed.stream(), deleted.stream().map(ContainerFiles::parent)));
        try (TarArchiveOutputStream tar = ContainerRoots.createTar(layer)) {
            files.archive(names, layer.resolveSibling(layer.getFileName() + ".list"), tar);
            for (String name : deleted) {
                int start = name.lastIndexOf('/') + 1;
                tar.putArchiveEntry(new TarArchiveEntry(name.substring(0, start) + ".wh." + name.substring(start)));
                tar.closeArchiveEntry();
            }
        }
    }

    @Override
    public void close() {
        files.close();
    }
}
