package dev.covey.master.cluster.files;

import dev.covey.model.FieldChecks;
import dev.covey.model.files.ConfigPaths;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Replaces the rule for a path.
 *
 * @param path A file or directory; empty for the root directory.
 * @param readers Defaults to all.
 * @param writers Defaults to masters.
 * @param suffix Limits both commands to file names with this ending.
 * @param check Shell command that must accept $FILE. It runs as root on the active master.
 * @param onChange Shell command that nodes run as root after a change.
 * @param nodes Where onChange runs: masters, workers, LABEL=VALUE or node names. Defaults to all.
 */
record ConfigRuleRequest(
        String path,
        Optional<ConfigRule.Audience> readers,
        Optional<ConfigRule.Audience> writers,
        Optional<String> suffix,
        Optional<String> check,
        Optional<String> onChange,
        Optional<List<String>> nodes) {
    ConfigRule toRule(long version) {
        FieldChecks.require(
                !ConfigPaths.contains(ConfigPolicy.PRIVATE, path)
                        || Stream.of(readers, writers).noneMatch(Optional.of(ConfigRule.Audience.ALL)::equals),
                "readers and writers",
                "must be masters in private/.");
        var usualReaders = ConfigPaths.contains(ConfigPolicy.PRIVATE, path)
                ? ConfigRule.Audience.MASTERS
                : ConfigRule.Audience.ALL;
        return new ConfigRule(
                path,
                readers.orElse(usualReaders),
                writers.orElse(ConfigRule.Audience.MASTERS),
                suffix.orElse(""),
                check.orElse(""),
                onChange.orElse(""),
                nodes.orElse(List.of()),
                version);
    }
}
