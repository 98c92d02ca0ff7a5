package dev.covey.master.platform.command;

import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.OperationSpec;
import dev.covey.model.cluster.OperationStatus;
import dev.covey.runtime.resource.Resources;
import java.util.Optional;
import java.util.OptionalLong;

/** Preconditions shared by commands: the expected revision and the topology lock. */
public final class CommandPreconditions {

    private CommandPreconditions() {}

    /** Refuses if the resource is not at the revision that the caller has read. */
    public static void revision(Resource<?, ?> resource, OptionalLong expected) {
        if (expected.isPresent() && expected.getAsLong() != resource.revision()) {
            throw new ProblemException(
                    new Problem.RevisionMismatch(resource.key(), expected.getAsLong(), resource.revision()));
        }
    }

    /** Throws while an operation holds the topology lock. */
    public static void unlocked(Resources resources) {
        unlocked(resources, "");
    }

    /**
     * Throws while another operation holds the topology lock.
     *
     * @param self id of the calling operation; empty for none
     */
    public static void unlocked(Resources resources, String self) {
        holder(resources).filter(operation -> !operation.id().equals(self)).ifPresent(operation -> {
            throw new ProblemException(new Problem.Locked(
                    operation.id(),
                    "Operation '"
                            + operation.name()
                            + "' has locked the topology. Wait for it to finish, or cancel it."));
        });
    }

    /** Returns the operation that holds the topology lock, if any. */
    public static Optional<Resource<OperationSpec, OperationStatus>> holder(Resources resources) {
        return resources.list(CoreKinds.OPERATION).stream()
                .filter(o -> o.spec().successor().isPresent())
                .filter(o -> o.status().map(s -> !s.state().ended()).orElse(true))
                .findFirst();
    }

    /** Creates an exception for a conflict with the cluster's state. */
    public static ProblemException conflict(String code, String message) {
        return new ProblemException(new Problem.Conflict(code, message));
    }
}
