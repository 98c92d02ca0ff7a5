package dev.covey.cli.command;

import dev.covey.model.Kind;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Model.PositionalParamSpec;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The hand-written part of a derived write. It is a picocli mixin: it may declare further options, and its
 * {@code @Command} replaces the command's name and description.
 */
interface WriteHook {

    /** Does nothing. */
    WriteHook NONE = new WriteHook() {};

    /** Returns a new hook for a write, if the write has one. */
    static Optional<WriteHook> of(Kind kind, String verb, InstantSource clock) {
        return Optional.ofNullable(
                switch (kind.word() + " " + verb) {
                    case "cloud create" -> new CloudLoginOptions();
                    case "instance create" -> new InstanceWrites.Create(clock);
                    case "instance update" -> new InstanceWrites.Update(clock);
                    case "instance delete" -> new InstanceDeletion();
                    case "node drain", "node maintenance" -> new DrainWaiter(clock);
                    case "secret create" -> new SecretWrites.Create();
                    case "secret update" -> new SecretWrites.Update();
                    case "secret rotate" -> new SecretWrites.Rotate();
                    case "volume create", "volume update" -> new VolumeWaiter(clock);
                    default -> null;
                });
    }

    /** Returns the parameters that follow the resource's name. picocli does not let a mixin declare them. */
    default List<PositionalParamSpec> parameters() {
        return List.of();
    }

    /** Adds to the request that the derived options have built. */
    default void complete(GlobalOptions options, ObjectNode body) {}

    /** Runs before a write to one resource. A plan skips this. */
    default void before(GlobalOptions options, String name) {}

    /** Reports a write to one resource, given the API's answer and the derived sentence. It may wait first. */
    default void finish(GlobalOptions options, JsonNode written, String sentence) {
        options.output().done(written, sentence);
    }

    /** Returns whether its options ask for something even if the request is empty. */
    default boolean actsWithoutChange() {
        return false;
    }

    /** Throws if the write cannot be made with {@code --filter}. */
    default void checkBulk(ObjectNode body) {}

    /** Reports a deletion that the API has accepted. */
    default void deleted(GlobalOptions options, String name, String sentence) {
        options.output().deleted(name, sentence);
    }
}
