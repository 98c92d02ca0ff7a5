package dev.covey.model.files;

import dev.covey.model.Sha256Digests;
import dev.covey.model.json.Json;
import java.security.MessageDigest;
import java.util.Collection;
import java.util.HexFormat;

/**
 * A shell command that a rule attaches to a set of configuration files.
 *
 * @param path a file, or a directory with everything below it
 * @param suffix limits the set to names that end with it
 * @param version the change that set the rule
 */
public record ConfigCommand(String path, String suffix, String script, long version) {
    /** Returns whether an entry is one of the command's files. */
    public boolean covers(ConfigEntry entry) {
        return entry.hasContent() && coversFile(entry.path());
    }

    /** Returns whether it would apply to a file with this path. */
    public boolean coversFile(String file) {
        return ConfigPaths.contains(path, file) && file.endsWith(suffix);
    }

    /** Returns a digest that changes with the rule and with the names and contents of its files. */
    public String fingerprint(Collection<ConfigEntry> entries) {
        MessageDigest digest = Sha256Digests.newDigest();
        entries.stream()
                .filter(this::covers)
                .map(entry -> entry.path() + "\n" + entry.digest())
                .sorted()
                .forEachOrdered(line -> digest.update(Json.utf8(line)));
        return HexFormat.of().formatHex(digest.digest(Json.bytes(this)));
    }
}
