package dev.covey.agent.guests.network;

import dev.covey.agent.platform.host.HostPrograms;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

/** Keeps one table of nftables at a given content, also after another program has flushed all rules. For one thread. */
public final class NftablesTable {

    /** How often it checks that the table still exists. */
    public static final Duration REPAIR_INTERVAL = Duration.ofSeconds(10);

    private final String name;
    private final HostPrograms programs;

    /** Empty while it is unknown what an earlier agent has left. */
    private Optional<String> applied = Optional.empty();

    private long checkedAt;

    /** Creates the keeper of a table in the family {@code inet}; changes nothing yet. */
    public NftablesTable(String name, HostPrograms programs) {
        this.name = name;
        this.programs = programs;
    }

    /**
     * Replaces the table's content in one transaction.
     *
     * @param content its sets and chains; empty to delete the table
     */
    public void apply(String content, long now) throws IOException {
        if (applied.equals(Optional.of(content)) && (content.isEmpty() || isPresent(now))) {
            return;
        }
        applied = Optional.empty();
        if (content.isEmpty()) {
            programs.tryRun("nft", "delete", "table", "inet", name);
        } else {
            String script =
                    "table inet %1$s {}\ndelete table inet %1$s\ntable inet %1$s {\n%2$s}\n".formatted(name, content);
            programs.pipe(script, "nft", "-f", "-");
        }
        applied = Optional.of(content);
        checkedAt = now;
    }

    private boolean isPresent(long now) {
        if (now - checkedAt < REPAIR_INTERVAL.toNanos()) {
            return true;
        }
        checkedAt = now;
        return programs.tryRun("nft", "list", "table", "inet", name);
    }
}
