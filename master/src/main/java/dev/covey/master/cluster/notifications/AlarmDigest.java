package dev.covey.master.cluster.notifications;

import dev.covey.model.NoStatus;
import dev.covey.model.PluralForms;
import dev.covey.model.Resource;
import dev.covey.model.cluster.ClusterStatus;
import dev.covey.model.cluster.EventSpec;
import dev.covey.model.cluster.OwnClusterSpec;
import dev.covey.model.json.EnumNames;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Combines alarms into one email. */
final class AlarmDigest {
    private static final int MAX_LINES = 50;

    private AlarmDigest() {}

    /** Returns an email listing the alarms and the current cluster status. */
    static EmailMessage of(
            List<Resource<EventSpec, NoStatus>> alarms, Resource<OwnClusterSpec, ClusterStatus> cluster) {
        String lines = alarms.stream().limit(MAX_LINES).map(AlarmDigest::line).collect(Collectors.joining());
        int more = alarms.size() - MAX_LINES;
        String rest = more > 0 ? "… and %d more; see 'covey events'.\n".formatted(more) : "";
        return new EmailMessage(
                "alarms-" + alarms.stream().map(Resource::id).reduce("", (_, last) -> last),
                alarms.stream().map(a -> a.meta().createdAt()).reduce(Instant.EPOCH, (_, last) -> last),
                subject(alarms, cluster.name()),
                lines + rest + cluster.status().map(AlarmDigest::now).orElse(""),
                Optional.empty());
    }

    private static String subject(List<Resource<EventSpec, NoStatus>> alarms, String cluster) {
        long raised = alarms.stream()
                .filter(alarm -> alarm.spec().resolves().isEmpty())
                .count();
        if (alarms.size() == 1) {
            return "Covey '%s': %s".formatted(cluster, alarms.getFirst().spec().text());
        }
        return raised == 0
                ? "Covey '%s': %d alarms are resolved".formatted(cluster, alarms.size())
                : "Covey '%s': %s".formatted(cluster, PluralForms.count(raised, "alarm"));
    }

    private static String line(Resource<EventSpec, NoStatus> alarm) {
        Instant at = alarm.meta().createdAt().truncatedTo(ChronoUnit.SECONDS);
        return "%s  %s\n".formatted(at, alarm.spec().text());
    }

    private static String now(ClusterStatus status) {
        String warnings = status.warnings().stream().map(w -> "- " + w + "\n").collect(Collectors.joining());
        return "\nThe cluster is %s. %s\n%s".formatted(EnumNames.of(status.state()), status.why(), warnings);
    }
}
