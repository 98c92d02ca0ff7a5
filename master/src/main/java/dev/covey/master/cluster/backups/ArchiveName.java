package dev.covey.master.cluster.backups;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A backup's file name, such as {@code covey-1a2b3c4d-20261218T030000Z.backup}. Names sort by time and let several
 * clusters share a target.
 *
 * @param cluster the first eight characters of the cluster's id
 */
public record ArchiveName(String cluster, Instant savedAt) {

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmssX").withZone(ZoneOffset.UTC);
    private static final Pattern FORM = Pattern.compile("covey-([a-z0-9-]{1,8})-([0-9]{8}T[0-9]{6}Z)\\.backup");

    /** Returns the name for a backup taken at {@code now}. */
    public static ArchiveName of(String clusterId, Instant now) {
        return new ArchiveName(clusterId.substring(0, Math.min(8, clusterId.length())), now);
    }

    /** Parses a file name; empty if it is not a backup name. */
    public static Optional<ArchiveName> parse(String name) {
        Matcher matcher = FORM.matcher(name);
        if (!matcher.matches()) {
            return Optional.empty();
        }
        try {
            Instant at = TIME.parse(matcher.group(2), Instant::from);
            return Optional.of(new ArchiveName(matcher.group(1), at));
        } catch (DateTimeException e) {
            return Optional.empty();
        }
    }

    @Override
    public String toString() {
        return "covey-%s-%s.backup".formatted(cluster, TIME.format(savedAt));
    }
}
