package dev.covey.cli.command;

import java.util.List;
import picocli.CommandLine.Model.PositionalParamSpec;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The hand-written part of a write command that is otherwise derived from a resource kind. It is a picocli mixin: it
 * may declare further options, and its {@code @Command} replaces the command's name and description.
 */
public interface WriteHook {

    /** Does nothing. */
    WriteHook NONE = new WriteHook() {};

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

    /** Returns whether the API may ask to confirm a creation, so that the command needs {@code --yes}. */
    default boolean confirmsCreation() {
        return false;
    }

    /** Throws if the write cannot be made with {@code --filter}. */
    default void checkBulk(ObjectNode body) {}

    /** Runs after a write with {@code --filter} has succeeded for the resources of these names. It may wait. */
    default void finishBulk(GlobalOptions options, List<String> names) {}

    /** Reports a deletion that the API has accepted. */
    default void deleted(GlobalOptions options, String name, String sentence) {
        options.output().deleted(name, sentence);
    }
}
