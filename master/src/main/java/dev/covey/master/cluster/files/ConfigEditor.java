package dev.covey.master.cluster.files;

import dev.covey.model.FieldChecks;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.files.ConfigEntry;
import dev.covey.model.files.ConfigEntry.Account;
import dev.covey.model.files.ConfigEntry.Attributes;
import dev.covey.model.files.ConfigEntry.EntryType;
import dev.covey.model.files.ConfigPaths;
import dev.covey.model.files.ConfigWriteRequest;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Applies one write request to a transaction with the semantics of a POSIX file system.
 *
 * @param createParents whether missing directories are created rather than refused
 */
record ConfigEditor(
        ConfigTree tree,
        ConfigTransaction transaction,
        ConfigWriteRequest request,
        ConfigEntry.Author author,
        boolean createParents) {
    /** A rename rewrites every entry below a directory, and has to fit into one transaction. */
    static final int MAX_RENAMED = 100;

    /** Applies the request. The arguments describe its content, if it has any. */
    void apply(String digest, int sizeBytes) {
        String path = request.path();
        request.expectedDigest().ifPresent(this::requireDigest);
        switch (request.action()) {
            case PUT -> put(digest, sizeBytes, defaults(path, 0644));
            case APPEND -> throw new IllegalArgumentException("ConfigWriter turns it into a put");
            case REVERT -> {
                ConfigEntry old = request.version()
                        .map(version -> tree.file(path, version))
                        .orElseGet(() -> tree.previous(path));
                put(old.digest(), old.sizeBytes(), old.attributes());
            }
            case MKDIR -> mkdir(path, requested(defaults(path, 0755), author.at()));
            case UPDATE -> {
                ConfigEntry old = tree.require(path);
                copy(old, path, requested(old.attributes(), old.attributes().modifiedAt()));
            }
            case RENAME -> rename(tree.require(path), request.target().orElseThrow());
            case DELETE -> {
                requireEmpty(path);
                delete(tree.require(path));
            }
        }
    }

    private void requireDigest(String expected) {
        String path = request.target().orElse(request.path());
        Optional<String> found = tree.entry(path).map(ConfigEntry::digest);
        if (expected.isEmpty() && found.isPresent()) {
            throw conflict("file_exists", "'%s' already exists.", path);
        }
        if (!found.orElse("").equals(expected)) {
            throw conflict("file_changed", "Somebody has changed '%s' in the meantime. Read it again.", path);
        }
    }

    private void put(String digest, int sizeBytes, Attributes ifNew) {
        String path = request.path();
        requireParent(path);
        requireReplaceable(path, EntryType.FILE);
        Attributes attributes =
                requested(tree.entry(path).map(ConfigEntry::attributes).orElse(ifNew), author.at());
        write(path, EntryType.FILE, sizeBytes, digest, attributes);
    }

    private void mkdir(String path, Attributes attributes) {
        if (tree.entry(path).isPresent()) {
            throw conflict("file_exists", "'%s' already exists.", path);
        }
        requireParent(path);
        write(path, EntryType.DIRECTORY, 0, "", attributes);
    }

    private void rename(ConfigEntry source, String target) {
        FieldChecks.require(
                !ConfigPaths.contains(source.path(), target), "target", "cannot be inside the path that is renamed.");
        requireParent(target);
        requireReplaceable(target, source.type());
        List<ConfigEntry> moved = Stream.concat(
                        Stream.of(source), tree.entries(source.path() + "/").limit(MAX_RENAMED))
                .toList();
        if (moved.size() > MAX_RENAMED) {
            throw conflict(
                    "rename_too_large",
                    "'%s' has too many entries to rename: it must have fewer than 100. Copy it instead.",
                    source.path());
        }
        for (ConfigEntry entry : moved) {
            copy(
                    entry,
                    ConfigPaths.check(
                            target + entry.path().substring(source.path().length())),
                    entry.attributes());
            delete(entry);
        }
    }

    private void copy(ConfigEntry entry, String path, Attributes attributes) {
        write(path, entry.type(), entry.sizeBytes(), entry.digest(), attributes);
    }

    private void delete(ConfigEntry entry) {
        write(entry.path(), EntryType.DELETED, 0, "", entry.attributes());
    }

    private void write(String path, EntryType type, int sizeBytes, String digest, Attributes wanted) {
        // No umask or copied mode may open the private directory to all local users.
        int mode = path.equals(ConfigPolicy.PRIVATE) ? wanted.mode() & 0770 : wanted.mode();
        var attributes = new Attributes(mode, wanted.owner(), wanted.group(), wanted.modifiedAt());
        transaction.apply(new ConfigEntry(path, type, sizeBytes, digest, attributes, transaction.version(), author));
    }

    private void requireParent(String path) {
        String parent = ConfigPaths.parent(path);
        if (parent.isEmpty()) {
            return;
        }
        if (createParents && tree.entry(parent).isEmpty()) {
            mkdir(parent, defaults(parent, 0755));
        } else if (tree.require(parent).hasContent()) {
            throw notDirectory(parent);
        }
    }

    private void requireReplaceable(String path, EntryType type) {
        if (tree.entry(path).filter(old -> old.type() != type).isPresent()) {
            throw type == EntryType.FILE
                    ? conflict("is_directory", "'%s' is a directory, not a file.", path)
                    : notDirectory(path);
        }
        requireEmpty(path);
    }

    private void requireEmpty(String path) {
        if (tree.entries(path + "/").findAny().isPresent()) {
            throw conflict("directory_not_empty", "Directory '%s' is not empty. Delete its files first.", path);
        }
    }

    private Attributes defaults(String path, int mode) {
        return new Attributes(
                tree.policy().isHidden(path) ? mode & 0700 : mode, Account.ROOT, Account.ROOT, author.at());
    }

    private Attributes requested(Attributes base, Instant modifiedAt) {
        return new Attributes(
                request.mode().orElse(base.mode()),
                request.owner().orElse(base.owner()),
                request.group().orElse(base.group()),
                request.modifiedAt().orElse(modifiedAt));
    }

    private static ProblemException notDirectory(String path) {
        return conflict("not_directory", "'%s' is a file, not a directory.", path);
    }

    private static ProblemException conflict(String code, String message, String path) {
        return new ProblemException(new Problem.Conflict(code, message.replace("%s", path)));
    }
}
