package dev.covey.agent.platform.hoststate;

import dev.covey.agent.platform.host.HostPrograms;
import dev.covey.runtime.process.ProgramResult;
import java.io.IOException;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** One of Covey's own tables of nftables, which is restored whenever another program changes it. Thread-safe. */
public final class NftablesTable {
    /** A set or a map in nft's listing. */
    static final String REMEDY = "Make 'nft list tables' work again, for example with 'covey node prepare'.";

    private static final Pattern SET = Pattern.compile("(?ms)^\\t(set|map) .*?^\\t}");

    private static final Pattern CHANGING_SET = Pattern.compile("\\b(timeout|dynamic)\\b");

    private final String name;
    private final HostPrograms programs;
    private final ResourceKeeper keeper;
    private final DeletedTables deletedTables;

    /** What {@link #apply} loaded last; empty while that is unknown, as it is after an agent's start. */
    private Optional<String> content = Optional.empty();

    /**
     * Creates a handle; changes nothing yet.
     *
     * @param name the table's family and name, such as {@code inet covey_vpn_7}
     */
    public NftablesTable(HostState host, String name) {
        this.name = name;
        this.programs = host.programs();
        this.keeper = host.keeper();
        this.deletedTables = host.deletedTables();
    }

    /**
     * Replaces the table's content in one transaction, unless it is the same.
     *
     * @param wanted its sets and chains; empty to delete the table
     */
    public synchronized void apply(String wanted) throws IOException {
        if (content.equals(Optional.of(wanted)) && !keeper.isBroken()) {
            return;
        }
        if (wanted.isEmpty()) {
            delete();
        } else {
            load(() -> deletion(name) + "table %s {\n%s}\n".formatted(name, wanted));
            content = Optional.of(wanted);
        }
    }

    /**
     * Replaces the table now, for content that depends on the time at which it is loaded.
     *
     * @param script returns input for {@code nft -f} that begins with the {@link #deletion}. It is called again for
     *     each repair, on another thread, and must take no lock
     */
    public synchronized void load(Supplier<String> script) throws IOException {
        deletedTables.remove(name);
        content = Optional.empty();
        keeper.apply(new LoadedTable(script));
    }

    /** Deletes the table, if it exists and this process may. */
    public synchronized void delete() {
        keeper.release();
        if (programs.tryRun("nft", "delete table " + name)) {
            deletedTables.add(name);
        }
        content = Optional.of("");
    }

    /** Returns whether the kernel has the table. */
    public boolean exists() {
        return !list(programs, name).isEmpty();
    }

    /** Returns whether another program has changed the table and it cannot be restored. */
    public boolean isBroken() {
        return keeper.isBroken();
    }

    /** Deletes a table that no agent keeps, if it exists and this process may. */
    public static void delete(HostPrograms programs, String name) {
        programs.tryRun("nft", "delete table " + name);
    }

    /** Returns a script that deletes a table if it exists. */
    public static String deletion(String name) {
        return "table %1$s\ndelete table %1$s\n".formatted(name);
    }

    /** Returns a table's rules without counters and elements, which change by themselves; empty if it is missing. */
    public static String list(HostPrograms programs, String name) {
        try {
            return rules(programs, name);
        } catch (IOException e) {
            return "";
        }
    }

    /** Like {@link #list}, but throws if nft hangs, which says nothing about the table. */
    private static String rules(HostPrograms programs, String name) throws IOException {
        ProgramResult listed = programs.run("", "nft", "--stateless", "--terse", "list table " + name);
        return listed.succeeded() ? listed.text().replaceAll("[ \t]*# count \\d+", "") : "";
    }

    /** Returns the table's rules, and the elements of those sets that do not change by themselves. */
    private String listWithElements() throws IOException {
        String rules = rules(programs, name);
        return constantSets(rules).isEmpty()
                ? rules
                : rules + constantSets(programs.output("nft", "--stateless", "list table " + name));
    }

    private static String constantSets(String listing) {
        return SET.matcher(listing)
                .results()
                .map(MatchResult::group)
                .filter(CHANGING_SET.asPredicate().negate())
                .collect(Collectors.joining());
    }

    /** nft prints rules in a form of its own, so the table is compared with its listing from just after the load. */
    private final class LoadedTable implements HostResource {
        private final Supplier<String> script;
        private String listing = "";

        LoadedTable(Supplier<String> script) {
            this.script = script;
        }

        @Override
        public long changeCounter(long now) {
            return ChangeCounters.netfilter(now);
        }

        @Override
        public Optional<String> drift() throws IOException {
            String actual = listWithElements();
            if (actual.isEmpty()) {
                return Optional.of("The nftables table '%s' was deleted.".formatted(name))
                        .filter(_ -> !script.get().equals(deletion(name)));
            }
            return Optional.of("The nftables table '%s' was changed.".formatted(name))
                    .filter(_ -> !actual.equals(listing));
        }

        @Override
        public void apply() throws IOException {
            programs.pipe(script.get(), "nft", "-f", "-");
            listing = listWithElements();
        }

        @Override
        public boolean isFilter() {
            return true;
        }

        @Override
        public String remedy() {
            return REMEDY;
        }
    }
}
