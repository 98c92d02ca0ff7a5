package dev.covey.node.contact;

import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.node.contact.EpochClient.EpochReply;
import dev.covey.node.directory.DataDirectory;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Checks whether a forced recovery has excluded this node. Blocks. */
public record ExclusionCheck(DataDirectory directory, InstantSource clock) {

    /** Returns the recovery that excluded this node, if a reachable master reports one. */
    public Optional<ReplicaPosition.ForcedRecovery> check(String self) {
        return ask(self, new ArrayList<>());
    }

    /** Returns the recovery that excluded this node; throws if no master reports one. */
    public ReplicaPosition.ForcedRecovery find(String self) {
        List<String> silent = new ArrayList<>();
        return ask(self, silent).orElseThrow(() -> none(silent));
    }

    private Optional<ReplicaPosition.ForcedRecovery> ask(String self, List<String> silent) {
        KnownMasters masters = new KnownMasters(directory, clock);
        List<EpochClient.MasterAddress> others = masters.all().stream()
                .filter(master -> !master.id().equals(self))
                .map(EpochClient.MasterAddress::of)
                .toList();
        if (others.isEmpty()) {
            return Optional.empty();
        }
        Optional<ReplicaPosition.ForcedRecovery> found = Optional.empty();
        for (EpochReply reply : new EpochClient(masters.identity()).ask(others)) {
            switch (reply) {
                case EpochReply.Answer answer ->
                    found = found.or(() -> answer.reach().recoveryExcluding(self));
                case EpochReply.NoAnswer noAnswer -> silent.add(noAnswer.why());
            }
        }
        return found;
    }

    private static ProblemException none(List<String> silent) {
        String why = String.join("; ", silent);
        return new ProblemException(
                silent.isEmpty()
                        ? new Problem.Conflict(
                                "not_left_outside",
                                "The other masters know of no 'covey quorum recover' that excluded this"
                                        + " one. This master still belongs to its cluster: start it.")
                        : new Problem.Unavailable(
                                "No master reported the state after the recovery: %s. Make sure that this machine can reach the master that ran 'covey quorum recover'."
                                        .formatted(why),
                                Duration.ofSeconds(5)));
    }
}
