package dev.covey.master.openstack;

import dev.covey.model.json.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The stacks of one project. */
record Heat(Cloud cloud) {

    /** Tags are all that a list of stacks tells of what they hold; 80 characters fit in one. */
    private static final String OWNER = "covey-";

    private static final String ORDER = "covey-order-";

    /**
     * A stack at a look.
     *
     * @param status an action and how far it is, such as {@code CREATE_IN_PROGRESS}
     * @param reason of the status, in Heat's words
     */
    record Stack(String id, String name, String status, String reason, List<String> tags) {

        boolean isOf(String owner) {
            return tags.contains(OWNER + owner);
        }

        /** Whether this is what it was last given. */
        boolean holds(Template template) {
            return tags.contains(ORDER + template.digest());
        }

        boolean isEnding() {
            return status.startsWith("DELETE_");
        }

        boolean isBusy() {
            return status.endsWith("_IN_PROGRESS");
        }

        boolean hasFailed() {
            return status.endsWith("_FAILED");
        }

        private String path() {
            return "/stacks/" + Cloud.encoded(name) + "/" + Cloud.encoded(id);
        }
    }

    /**
     * A part of a stack.
     *
     * @param id what it is in its service; empty before it is made
     * @param status as of a stack
     * @param created an ISO 8601 date
     */
    record Part(String name, String id, String status, String reason, String created) {

        /** One that Heat has not come to yet. */
        static final Part MISSING = new Part("", "", "", "", "");

        /** Whether it was made, and not to be made again: Heat deletes what failed first. */
        boolean exists() {
            return status.equals("CREATE_COMPLETE") || status.matches("(UPDATE|CHECK)_.*");
        }

        /** Whether it does not work; one that only could not be changed does. */
        boolean isBroken() {
            return status.equals("CREATE_FAILED") || status.equals("CHECK_FAILED");
        }

        boolean hasFailed() {
            return status.endsWith("_FAILED");
        }
    }

    /** The stack of this name; one that has ended is none, though Heat may list it once more. */
    Optional<Stack> find(String name) {
        return cloud.get(Component.HEAT, "/stacks?name=" + Cloud.encoded(name), "stacks")
                .valueStream()
                .map(Heat::stack)
                .filter(stack -> stack.name().equals(name))
                .filter(stack -> !stack.status().equals("DELETE_COMPLETE"))
                .findFirst();
    }

    private static Stack stack(JsonNode tree) {
        List<String> tags = new ArrayList<>();
        tree.path("tags").forEach(tag -> tags.add(tag.stringValue("")));
        return new Stack(
                text(tree, "id"),
                text(tree, "stack_name"),
                text(tree, "stack_status"),
                text(tree, "stack_status_reason"),
                List.copyOf(tags));
    }

    /** What a stack consists of; nothing if it has just ended. */
    List<Part> parts(Stack stack) {
        Reply reply =
                cloud.ask(Component.HEAT, "GET", stack.path() + "/resources", Optional.empty());
        if (reply.isMissing()) {
            return List.of();
        }
        return reply.json("resources")
                .path("resources")
                .valueStream()
                .map(
                        tree ->
                                new Part(
                                        text(tree, "resource_name"),
                                        text(tree, "physical_resource_id"),
                                        text(tree, "resource_status"),
                                        text(tree, "resource_status_reason"),
                                        text(tree, "creation_time")))
                .toList();
    }

    /**
     * What a stack is made of or changed to.
     *
     * @param subnets their ids, by the template's networks
     */
    record Goal(String name, String owner, Template template, Map<String, String> subnets) {
        private ObjectNode body() {
            ObjectNode body = Json.object();
            body.set("template", template.tree());
            ObjectNode parameters = body.putObject("parameters");
            subnets.forEach((network, id) -> parameters.put(Template.subnet(network), id));
            // What one server lacks must not take the others with it.
            return body.put("disable_rollback", true)
                    .put("tags", OWNER + owner + "," + ORDER + template.digest());
        }
    }

    /** Begins a stack. */
    Reply create(Goal goal) {
        ObjectNode body = goal.body().put("stack_name", goal.name());
        return cloud.ask(Component.HEAT, "POST", "/stacks", Optional.of(body));
    }

    /** Gives a stack another goal, or the same one again after it failed. */
    Reply replace(Stack stack, Goal goal) {
        return cloud.ask(Component.HEAT, "PUT", stack.path(), Optional.of(goal.body()));
    }

    /** Has the next {@link #replace} make a part again, with what hangs on it. */
    Reply condemn(Stack stack, String part) {
        ObjectNode body = Json.object().put("mark_unhealthy", true);
        body.put("resource_status_reason", "It was deleted by hand.");
        String path = stack.path() + "/resources/" + Cloud.encoded(part);
        return cloud.ask(Component.HEAT, "PATCH", path, Optional.of(body));
    }

    /** Begins the end of a stack. */
    Reply delete(Stack stack) {
        return cloud.ask(Component.HEAT, "DELETE", stack.path(), Optional.empty());
    }

    private static String text(JsonNode tree, String field) {
        return tree.path(field).stringValue("");
    }
}
