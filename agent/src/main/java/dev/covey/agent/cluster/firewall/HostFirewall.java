package dev.covey.agent.cluster.firewall;

import dev.covey.agent.platform.host.HostPrograms;
import dev.covey.agent.platform.hoststate.NftablesTable;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Sha256Digests;
import dev.covey.pki.secretfile.SecretFile;
import dev.covey.wire.v1.FirewallRuleset;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * One node's firewall on its machine: the nftables table, the saved rules and the boot unit. The agent and local
 * commands both use it. Methods block, and throw {@link ProblemException} if a program or the disk fails.
 */
public final class HostFirewall {
    private static final Pattern COUNTER = Pattern.compile("counter rule_(\\w+) \\{\\s+packets (\\d+)");

    private static final int MAX_SCRIPT_BYTES = 64 << 20;

    private final HostPrograms programs;
    private final Path directory;
    private final Path savedRules;
    private final Path stopMarker;
    private final String id;

    /** Uses a directory that is created when the first rules are saved. */
    public HostFirewall(Path directory, HostPrograms programs) {
        this.programs = programs;
        this.directory = directory;
        this.savedRules = directory.resolve("confirmed.nft");
        this.stopMarker = directory.resolve("stopped");
        this.id = Sha256Digests.hex(directory.toString()).substring(0, 8);
    }

    /** Returns whether this node has ever had a firewall. */
    boolean wasUsed() {
        return Files.isDirectory(directory);
    }

    /** Removes the rules from the kernel and keeps them out, also at boot, until {@link #start}. */
    public void stop() {
        try {
            SecretFile.ensurePrivateDirectory(directory);
            SecretFile.write(stopMarker, "");
        } finally {
            // A full disk must not keep the administrator locked out.
            unload();
        }
    }

    /** Undoes {@link #stop} and loads the confirmed rules. */
    public void start() {
        SecretFile.delete(stopMarker);
        loadSaved();
    }

    /** Removes the table, the saved rules and the boot unit. */
    public void remove() {
        if (wasUsed()) {
            unload();
            deleteSaved();
        }
    }

    boolean hasSavedRules() {
        return Files.exists(savedRules);
    }

    boolean isStopped() {
        return Files.exists(stopMarker);
    }

    boolean isSupported() {
        return programs.tryRun("nft", "list", "tables");
    }

    /** Returns an NFLOG group far from the low numbers that other programs use. */
    int logGroup() {
        return 0x8000 | Integer.parseInt(id.substring(0, 4), 16);
    }

    NftablesScript newScript(Map<String, Long> packets) {
        return new NftablesScript(table(), logGroup(), packets);
    }

    void loadSaved() {
        if (hasSavedRules()) {
            run("", "nft", "-f", savedRules.toString());
        }
    }

    void unload() {
        if (isSupported()) {
            run(NftablesTable.deletion(table()), "nft", "-f", "-");
        }
    }

    /** Returns the script that loads the saved rules; empty if there are none. */
    Optional<String> savedScript() {
        return SecretFile.readText(savedRules, MAX_SCRIPT_BYTES);
    }

    /** Returns the number of packets that each rule has decided, by rule id. */
    Map<String, Long> packets() {
        try {
            return COUNTER.matcher(programs.output("nft", "list counters table " + table()))
                    .results()
                    .collect(Collectors.toMap(found -> found.group(1), found -> Long.parseLong(found.group(2))));
        } catch (IOException e) {
            return Map.of(); // the table does not exist
        }
    }

    /** Saves the rules to load at boot. */
    void save(FirewallRuleset confirmed) {
        if (confirmed.getRulesCount() == 0) {
            deleteSaved();
            return;
        }
        SecretFile.ensurePrivateDirectory(directory);
        SecretFile.write(savedRules, newScript(Map.of()).render(confirmed));
    }

    /** Makes systemd load the saved rules at boot, if there are any. */
    void enableAtBoot() {
        if (hasSavedRules()) {
            try {
                Optional<Path> nft = programs.find("nft");
                if (nft.isPresent()) {
                    bootUnit().install(nft.get(), savedRules, stopMarker);
                }
            } catch (IOException e) {
                throw failed(e);
            }
        }
    }

    /** Records that a trial starts; returns false if it has started before. */
    boolean claimTrial(String trial) {
        Path file = directory.resolve("last-trial");
        if (SecretFile.readText(file, 256).equals(Optional.of(trial))) {
            return false;
        }
        SecretFile.ensurePrivateDirectory(directory);
        SecretFile.write(file, trial);
        return true;
    }

    private void deleteSaved() {
        SecretFile.delete(savedRules);
        try {
            bootUnit().remove();
        } catch (IOException e) {
            throw failed(e);
        }
    }

    private FirewallBootUnit bootUnit() {
        return new FirewallBootUnit("covey-firewall-" + id + ".service");
    }

    /** Returns the family and name of the table. */
    String table() {
        return "inet covey_firewall_" + id;
    }

    private void run(String input, String... command) {
        try {
            programs.pipe(input, command);
        } catch (IOException e) {
            throw failed(e);
        }
    }

    static ProblemException failed(IOException cause) {
        return new ProblemException(new Problem.Failed(
                "firewall_failed",
                String.valueOf(cause.getMessage()).lines().findFirst().orElse("")));
    }
}
