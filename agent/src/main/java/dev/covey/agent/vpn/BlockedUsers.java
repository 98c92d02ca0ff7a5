package dev.covey.agent.vpn;

import dev.covey.agent.platform.blocks.LocalBlocks;
import dev.covey.agent.platform.report.StatusReporter;
import dev.covey.runtime.task.StepLoop;
import dev.covey.wire.AccountNumbers;
import java.time.Duration;
import java.util.Set;
import java.util.stream.Collectors;

/** Follows the VPN users among a node's {@link LocalBlocks}, and warns of them. One thread steps it; any may ask. */
public final class BlockedUsers implements StepLoop.Step {
    private static final Duration INTERVAL = Duration.ofSeconds(2);

    private final LocalBlocks blocks;
    private final StatusReporter report;
    private volatile Set<Long> numbers = Set.of();

    /** Knows no block until its first step. */
    public BlockedUsers(LocalBlocks blocks, StatusReporter report) {
        this.blocks = blocks;
        this.report = report;
    }

    /** Returns whether the user of an account is blocked. */
    public boolean contains(long account) {
        return numbers.contains(AccountNumbers.user(account));
    }

    @Override
    public Duration step(long now) {
        numbers = blocks.all().keySet().stream()
                .filter(key -> key.matches(AccountNumbers.ITEM_PREFIX + "[0-9]{1,18}"))
                .map(key -> Long.valueOf(key.substring(AccountNumbers.ITEM_PREFIX.length())))
                .collect(Collectors.toSet());
        report.warnings(
                "blocked-users",
                numbers.stream()
                        .sorted()
                        .map(
                                "A VPN user is blocked on this node until you run 'covey node unblock --user %d' there."
                                        ::formatted)
                        .toList());
        return INTERVAL;
    }
}
