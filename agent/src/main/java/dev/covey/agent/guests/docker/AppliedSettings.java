package dev.covey.agent.guests.docker;

import com.google.protobuf.InvalidProtocolBufferException;
import dev.covey.agent.guests.instances.InstanceEngine;
import dev.covey.agent.guests.instances.InstanceException;
import dev.covey.model.ProblemException;
import dev.covey.pki.secretfile.SecretFile;
import dev.covey.wire.v1.InstanceItem;
import dev.covey.wire.v1.PortItem;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Remembers the assignment that each container was created from, because an engine cannot change most settings of an
 * existing container. Thread-safe.
 *
 * @param directory holds one file for each container; the files contain secrets
 */
record AppliedSettings(Path directory) {

    private static final int MAX_BYTES = 1 << 20;

    /** The settings that need a new container, by their names in the API. */
    private static final Map<String, Function<InstanceItem, Object>> FIXED = new TreeMap<>(Map.of(
            "name", InstanceItem::getName,
            "image", item -> List.of(item.getImage(), rootOf(item)),
            "command", InstanceItem::getCommandList,
            "environment", InstanceItem::getEnvironmentList,
            "ports", InstanceItem::getPortsList,
            "network", InstanceItem::getNetwork,
            "sshKey", InstanceItem::getAuthorizedKey,
            "userData", InstanceItem::getUserData,
            "privileges",
                    item -> List.of(
                            item.getCapabilitiesList(),
                            item.getDroppedCapabilitiesList(),
                            ContainerLimits.processes(item)),
            "volumes",
                    item -> item.getVolumesList().stream()
                            .map(volume -> List.of(volume.getId(), volume.getPath(), volume.getReadOnly()))
                            .toList()));

    static {
        FIXED.put("secrets", InstanceItem::getSecretsList);
        FIXED.put("hostFolders", InstanceItem::getHostFoldersList);
        FIXED.put("files", InstanceItem::getFilesList);
        FIXED.put("process", InstanceItem::getProcess);
        FIXED.put(InstanceEngine.Details.VERSION, InstanceItem::getUpdatedAtMillis);
    }

    /** Returns the names of the settings that differ and need a new container. */
    static List<String> differences(InstanceItem applied, InstanceItem wanted) {
        return FIXED.entrySet().stream()
                .filter(setting -> !setting.getValue()
                        .apply(applied)
                        .equals(setting.getValue().apply(wanted)))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Returns the ports that a container was created with; none if it has no record. */
    List<PortItem> ports(String instance) throws InstanceException {
        return find(instance).map(InstanceItem::getPortsList).orElse(List.of());
    }

    /** See {@link InstanceEngine#newerVersion}. */
    Optional<InstanceItem> newerThan(InstanceItem assigned) throws InstanceException {
        if (assigned.getVersion() == 0) {
            return Optional.empty();
        }
        return find(assigned.getId()).filter(applied -> applied.getUpdatedAtMillis() > assigned.getUpdatedAtMillis());
    }

    /** Returns what a container was created from. One whose record is lost counts as current. */
    InstanceItem of(InstanceItem instance) throws InstanceException {
        Optional<InstanceItem> applied = find(instance.getId());
        if (applied.isEmpty()) {
            save(instance);
        }
        return applied.orElse(instance);
    }

    /** A damaged record counts as lost. Otherwise it would name another image, and the disk would be discarded. */
    Optional<InstanceItem> find(String instance) throws InstanceException {
        try {
            Optional<byte[]> bytes = SecretFile.read(directory.resolve(instance), MAX_BYTES);
            return Optional.of(InstanceItem.parseFrom(bytes.orElse(new byte[0])))
                    .filter(applied -> applied.getId().equals(instance));
        } catch (InvalidProtocolBufferException _) {
            return Optional.empty();
        } catch (ProblemException e) {
            throw new InstanceException(e);
        }
    }

    /** Returns whether any container is recorded. Other files in the directory have a dot in their names. */
    boolean hasAny() {
        String[] names = directory.toFile().list((_, name) -> !name.contains("."));
        return names != null && names.length > 0;
    }

    void save(InstanceItem instance) throws InstanceException {
        try {
            SecretFile.ensurePrivateDirectory(directory);
            SecretFile.write(directory.resolve(instance.getId()), instance.toByteArray());
        } catch (ProblemException e) {
            throw new InstanceException(e);
        }
    }

    void delete(String instance) throws InstanceException {
        try {
            SecretFile.delete(directory.resolve(instance));
        } catch (ProblemException e) {
            throw new InstanceException(e);
        }
    }

    /** Returns whether two assignments have the same own files. Each version of a service starts from its image. */
    static boolean hasSameRoot(InstanceItem old, InstanceItem next) {
        return old.getImage().equals(next.getImage())
                && old.getUpdatedAtMillis() == next.getUpdatedAtMillis()
                && rootOf(old).equals(rootOf(next));
    }

    /** Returns the id of a container's own files. */
    static String rootOf(InstanceItem instance) {
        return instance.getRoot().isEmpty() ? instance.getId() : instance.getRoot();
    }
}
