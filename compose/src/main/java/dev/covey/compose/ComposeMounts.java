package dev.covey.compose;

import dev.covey.compose.ComposeSource.ArchiveUse;
import dev.covey.compose.ComposeSource.PathType;
import dev.covey.model.elastic.ProjectDefinition.FileDefinition;
import dev.covey.model.elastic.ProjectDefinition.MountDefinition;
import dev.covey.model.elastic.ProjectDefinition.VolumeDefinition;
import dev.covey.model.guests.SecretSpec;
import dev.covey.model.guests.storage.HostFolder;
import dev.covey.model.json.Json;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Translates what one service mounts. A folder that any service writes to becomes a volume. Read-only folders and all
 * single files become part of the version. Used once.
 */
final class ComposeMounts {

    private static final String HOST_PATHS =
            "/|/(proc|sys|dev|run|var/run|var/log|var/lib/docker|lib/modules)(/.*)?|.*\\.sock";

    /**
     * Small text files are stored as secrets, because they often hold passwords. A container's secrets have a limit.
     */
    private static final int MAX_SECRETS = 32;

    private static final int MAX_SECRET_BYTES = 48 << 10;

    private static final String ALLOW_FOLDER =
            " To mount that folder of a worker, an administrator must allow it in the worker's settings (--host-folder).";

    /** The forms of an entry of {@code volumes}. */
    enum MountType {
        VOLUME,
        BIND,
        TMPFS
    }

    /**
     * One entry of {@code volumes}.
     *
     * @param source a volume's name or a path; empty for an anonymous volume
     */
    record MountEntry(MountType type, String source, String target, boolean readOnly, ComposeValue at) {

        /** Returns the absolute source of a bind mount. */
        Optional<Path> path() {
            return type == MountType.BIND ? at.path(source) : Optional.empty();
        }
    }

    private final ComposeProject project;
    private final String service;
    private final List<MountDefinition> volumes = new ArrayList<>();
    private final Map<String, FileDefinition> files = new LinkedHashMap<>();
    private final List<String> tmpfs = new ArrayList<>();
    private final List<String> hostFolders = new ArrayList<>();

    ComposeMounts(ComposeProject project, String service, ComposeValue definition) {
        this.project = project;
        this.service = service;
        definition.get("secrets").items().forEach(use -> addSecret("secrets", "/run/secrets/", use));
        definition.get("configs").items().forEach(use -> addSecret("configs", "/", use));
        definition.get("tmpfs").names().forEach(mount -> tmpfs.add(mount.replaceFirst("/(:|$)", "$1")));
        entries(definition).forEach(this::add);
    }

    List<MountDefinition> volumes() {
        return volumes;
    }

    List<FileDefinition> files() {
        return List.copyOf(files.values());
    }

    List<String> hostFolders() {
        return hostFolders;
    }

    List<String> tmpfs() {
        return tmpfs.stream().distinct().toList();
    }

    /** Returns the entries of a service's {@code volumes}. A later one for the same target replaces an earlier one. */
    static Collection<MountEntry> entries(ComposeValue service) {
        Map<String, MountEntry> all = new LinkedHashMap<>();
        service.get("volumes").items().stream()
                .map(mount -> mount.isMapping() ? longForm(mount) : shortForm(mount))
                .forEach(entry -> all.put(entry.target(), entry));
        return all.values();
    }

    private static MountEntry longForm(ComposeValue mount) {
        mount.allowing("type", "source", "target", "read_only", "bind", "volume", "tmpfs", "consistency");
        mount.get("bind").ignoring("propagation").allowing("create_host_path", "selinux");
        mount.get("volume").ignoring("nocopy", "labels").allowing();
        String type = mount.get("type").textOr("volume");
        mount.get("type").require(type.matches("volume|bind|tmpfs"), "must be volume, bind or tmpfs.");
        return new MountEntry(
                type.equals("bind") ? MountType.BIND : type.equals("tmpfs") ? MountType.TMPFS : MountType.VOLUME,
                mount.get("source").text(),
                target(mount.get("target").text()),
                mount.get("read_only").isTrue(),
                mount);
    }

    private static MountEntry shortForm(ComposeValue mount) {
        String[] parts = (mount.text().contains(":") ? mount.text() : ":" + mount.text()).split(":", 3);
        mount.require(!mount.text().startsWith(":"), "has an empty source. Is a variable not set?");
        List<String> options = parts.length > 2 ? List.of(parts[2].split(",", -1)) : List.of();
        for (String option : options) {
            if (option.matches("nocopy|r?(shared|slave|private)")) {
                mount.warn("has the option %s, which is ignored.".formatted(option));
            } else {
                mount.require(
                        option.matches("ro|rw|z|Z|cached|delegated|consistent"),
                        "has an option that is not supported.");
            }
        }
        return new MountEntry(
                parts[0].matches("[./~].*") ? MountType.BIND : MountType.VOLUME,
                parts[0],
                target(parts[1]),
                options.contains("ro"),
                mount);
    }

    private static String target(String path) {
        return ("/" + path).replaceAll("/+", "/").replaceFirst("/$", "");
    }

    private void add(MountEntry entry) {
        switch (entry.type()) {
            case TMPFS -> addTmpfs(entry);
            case BIND -> entry.path().ifPresent(path -> addBind(entry, path));
            case VOLUME ->
                mount(
                        entry,
                        entry.source().isEmpty()
                                ? new VolumeDefinition(service + entry.target(), "", false, "", Json.object())
                                : namedVolume(entry));
        }
    }

    private void mount(MountEntry entry, VolumeDefinition volume) {
        project.declare(volume);
        entry.at()
                .require(
                        volumes.stream().noneMatch(other -> other.volume().equals(volume.key())),
                        "mounts one volume or writable folder twice, which is not supported.");
        volumes.add(new MountDefinition(volume.key(), entry.target(), entry.readOnly()));
    }

    private void addTmpfs(MountEntry entry) {
        ComposeValue options = entry.at().get("tmpfs").allowing("size", "mode");
        List<String> given = new ArrayList<>();
        if (options.get("size").isSet()) {
            given.add("size=" + options.get("size").bytes());
        }
        if (options.get("mode").isSet()) {
            given.add("mode=" + options.get("mode").text().replace("0o", ""));
        }
        tmpfs.add(entry.target() + (given.isEmpty() ? "" : ":" + String.join(",", given)));
    }

    /** An older form of the specification has a mapping with the name under {@code external}. */
    static boolean isExternal(ComposeValue definition) {
        return definition.get("external").isMapping()
                || definition.get("external").isTrue();
    }

    static String nameOf(ComposeValue definition, String otherwise) {
        ComposeValue external = definition.get("external");
        return (external.isMapping() ? external : definition).get("name").textOr(otherwise);
    }

    private VolumeDefinition namedVolume(MountEntry entry) {
        ComposeValue definition = project.definition("volumes", entry.source(), entry.at())
                .ignoring("labels")
                .allowing("name", "external", "driver", "driver_opts");
        definition
                .get("driver")
                .require(
                        definition.get("driver").text().matches("|local"),
                        "must be local. Choose a pool in x-covey instead.");
        if (!definition.get("driver_opts").entries().isEmpty()) {
            definition.get("driver_opts").needsHost("its devices and mounts");
        }
        boolean external = isExternal(definition);
        return new VolumeDefinition(
                entry.source(),
                nameOf(definition, external ? entry.source() : ""),
                external,
                "",
                new ComposeExtension(project).fields(definition.get(ComposeExtension.KEY)));
    }

    private void addBind(MountEntry entry, Path path) {
        ComposeValue at = entry.at();
        if (path.toString().matches("/etc/(localtime|timezone)")) {
            at.warn("does not mount %s. Set the variable TZ instead.".formatted(path));
        } else if (project.isHostFolder(entry)) {
            hostFolders.add(new HostFolder(path.toString(), entry.target(), entry.readOnly()).text());
        } else if (isOfHost(path, project)) {
            at.needsHost("its " + path);
        } else if (project.source().typeOf(path) == PathType.FORBIDDEN) {
            refuseOutside(entry.source(), at);
        } else if (project.source().typeOf(path) == PathType.FILE) {
            if (!entry.readOnly()) {
                at.warn("mounts the file %s read-only, as a part of the version. To write to it, mount its folder."
                        .formatted(entry.source()));
            }
            if (project.source().readersOf(path) == ComposeSource.Readers.AUTHOR) {
                at.warn(
                        "lets every user in the container read %s. To keep its mode, give it to the container's user with chown."
                                .formatted(entry.source()));
            }
            addFile(entry.target(), path, at);
        } else if (project.source().typeOf(path) == PathType.MISSING && looksLikeFile(path)) {
            at.refuse("names the file %s, which does not exist.".formatted(entry.source()));
        } else if (project.writableFolders().contains(path)) {
            mount(entry, folderVolume(entry, path));
        } else {
            addFolder(entry, path);
        }
    }

    /** Returns whether a path stands for something of the machine, whatever this machine has there. */
    static boolean isOfHost(Path path, ComposeProject project) {
        return !path.startsWith(project.directory()) && path.toString().matches(HOST_PATHS);
    }

    /** Docker would create a folder in its place, which the application could not use. */
    static boolean looksLikeFile(Path path) {
        return String.valueOf(path.getFileName())
                .matches(
                        ".*\\.(c[of]nf|cfg|cnf|crt|env|ini|js|json|key|pem|php|properties|py|sh|sql|toml|txt|xml|ya?ml)|Caddyfile");
    }

    private static void refuseOutside(String source, ComposeValue at) {
        at.refuse(
                "names '%s', outside the project's directory. If the project may have a copy of it, allow that in the command line (--read).%s"
                        .formatted(source, source.startsWith("/") ? ALLOW_FOLDER : ""));
    }

    private VolumeDefinition folderVolume(MountEntry entry, Path path) {
        ComposeValue at = entry.at();
        // A relative path keeps its volume on another machine, also if it leads out of the project's directory.
        String key = entry.source().startsWith("..") && !path.startsWith(project.directory())
                ? project.directory().relativize(path).toString()
                : project.keyOf(path);
        project.writableFolders().stream()
                .filter(other -> path.startsWith(other) && !other.equals(path))
                .findFirst()
                .ifPresent(other ->
                        at.refuse("writes to %s, and so does the mount of %s. Covey cannot share a part of a volume."
                                .formatted(key, project.keyOf(other))));
        boolean hasFiles = project.source().typeOf(path) == PathType.DIRECTORY;
        String seed = "";
        if (!project.hasVolume(key)) {
            at.warn("makes %s a new volume on a worker, which %s.%s"
                    .formatted(
                            key,
                            hasFiles ? "starts with a copy of the folder" : "starts without any of your files",
                            key.startsWith("/") ? ALLOW_FOLDER : ""));
            seed = hasFiles
                    ? at.attempt(() -> project.source().archive(path, ArchiveUse.SEED))
                            .orElse("")
                    : "";
        } else if (hasFiles) {
            at.warn(
                    "does not send %s again, because its volume has the application's data. Changes to its files, such as new code, have no effect. To deploy them, mount it with :ro."
                            .formatted(key));
        }
        return new VolumeDefinition(key, "", false, seed, Json.object());
    }

    private void addFolder(MountEntry entry, Path path) {
        ComposeValue at = entry.at();
        if (project.source().typeOf(path) == PathType.MISSING) {
            if (!path.startsWith(project.directory()) && entry.source().startsWith("/")) {
                at.refuse("needs the host: its %s.%s".formatted(path, ALLOW_FOLDER));
                return;
            }
            at.warn("mounts an empty folder, because %s does not exist.".formatted(entry.source()));
        }
        project.writableFolders().stream()
                .filter(other -> path.startsWith(other) || other.startsWith(path))
                .findFirst()
                .ifPresent(
                        other -> at.warn("has the files of the deploy, and not what is written to the volume %s later."
                                .formatted(project.keyOf(other))));
        at.attempt(() -> project.source().archive(path, ArchiveUse.MOUNT))
                .ifPresent(digest -> add(new FileDefinition(entry.target(), project.keyOf(path), "", "", digest, "")));
    }

    private void addSecret(String section, String directory, ComposeValue use) {
        String local = use.orEntry("source").text();
        String target = use.isMapping()
                ? use.ignoring("uid", "gid", "mode")
                        .allowing("source", "target")
                        .get("target")
                        .textOr(local)
                : local;
        String path = target.startsWith("/") ? target : directory + target;
        ComposeValue definition = project.definition(section, local, use)
                .ignoring("labels")
                .allowing("name", "external", "file", "environment", "content");
        if (isExternal(definition)) {
            use.attempt(() -> new FileDefinition(path, local, "", nameOf(definition, local), "", ""))
                    .ifPresent(this::add);
        } else if (definition.get("environment").isSet()) {
            ComposeValue variable = definition.get("environment");
            Optional<String> value = variable.scope().variables().get(variable.text());
            variable.require(value.isPresent(), "names a variable that is not set.");
            value.ifPresent(text -> addText(path, section + ":" + local, text, variable));
        } else if (definition.get("content").isSet()) {
            addText(path, section + ":" + local, definition.get("content").text(), definition);
        } else {
            ComposeValue file = definition.get("file");
            use.require(file.isSet(), "has no file, content or environment.");
            file.path(file.text()).filter(_ -> file.isSet()).ifPresent(source -> addFile(path, source, file));
        }
    }

    private void addFile(String target, Path file, ComposeValue at) {
        String source = project.directory().relativize(file).toString();
        at.attempt(() -> project.source()
                        .text(file, SecretSpec.MAX_BYTES)
                        .filter(_ -> project.source().readersOf(file) != ComposeSource.Readers.ASSIGNED)
                        .flatMap(text -> asSecret(target, source, text))
                        .orElseGet(() -> new FileDefinition(
                                target,
                                source,
                                "",
                                "",
                                project.source().archive(file, ArchiveUse.MOUNT),
                                ComposeSource.ENTRY)))
                .ifPresent(this::add);
    }

    private void addText(String target, String source, String text, ComposeValue at) {
        at.attempt(() -> asSecret(target, source, text)
                        .orElseGet(() -> new FileDefinition(
                                target, source, "", "", project.source().archive(text), ComposeSource.ENTRY)))
                .ifPresent(this::add);
    }

    private Optional<FileDefinition> asSecret(String target, String source, String text) {
        List<FileDefinition> secrets =
                files.values().stream().filter(file -> file.archive().isEmpty()).toList();
        int bytes = Json.utf8(text).length;
        boolean fits = bytes <= SecretSpec.MAX_BYTES
                && secrets.size() < MAX_SECRETS
                && bytes
                                + secrets.stream()
                                        .mapToInt(file -> Json.utf8(file.text()).length)
                                        .sum()
                        <= MAX_SECRET_BYTES;
        return fits && !text.isEmpty() && text.indexOf('\0') < 0
                ? Optional.of(new FileDefinition(target, source, text, "", "", ""))
                : Optional.empty();
    }

    private void add(FileDefinition file) {
        files.put(file.path(), file);
    }
}
