package dev.covey.agent.platform.hoststate;

import dev.covey.agent.platform.host.HostPrograms;
import java.io.IOException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.SequencedSet;

/**
 * Tracks the nftables tables that this agent has deleted since it started, so that they stay deleted. Otherwise,
 * restoring a saved rule set would bring back a firewall that was turned off, or the ports of a deleted virtual
 * machine. Thread-safe.
 */
final class DeletedTables implements HostResource {
    private static final int MAX_TABLES = 1000;

    private final HostPrograms programs;
    private final ResourceKeeper keeper;
    private final SequencedSet<String> names = new LinkedHashSet<>();

    DeletedTables(HostPrograms programs, ResourceKeeper keeper) {
        this.programs = programs;
        this.keeper = keeper;
    }

    void add(String name) {
        synchronized (this) {
            names.addLast(name);
            if (names.size() > MAX_TABLES) {
                names.removeFirst();
            }
        }
        keeper.watch(this);
    }

    /** Waits for a repair in progress, so that the caller may load the table afterwards. */
    synchronized void remove(String name) {
        names.remove(name);
    }

    @Override
    public long changeCounter(long now) {
        return ChangeCounters.netfilter(now);
    }

    @Override
    public Optional<String> drift() {
        return present().stream().findFirst().map("The deleted nftables table '%s' was loaded again."::formatted);
    }

    @Override
    public synchronized void apply() {
        present().forEach(name -> NftablesTable.delete(programs, name));
    }

    private synchronized List<String> present() {
        try {
            return programs.output("nft", "list tables")
                    .lines()
                    .map(line -> line.replaceFirst("^table ", ""))
                    .filter(names::contains)
                    .toList();
        } catch (IOException e) {
            return List.of();
        }
    }

    @Override
    public String remedy() {
        return NftablesTable.REMEDY;
    }
}
