package dev.covey.master.elastic.openstack;

import dev.covey.model.json.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The client for the Heat API of one project. */
record HeatClient(OpenStackSession cloud) {

    /** Owner and template digest are tags, because stack lists include them. A tag holds 80 characters. */
    private static final String OWNER = "covey-";

    private static final String ORDER = "covey-order-";

    /**
     * A summary of a Heat stack.
     *
     * @param status such as {@code CREATE_IN_PROGRESS}
     * @param reason Heat's explanation of the status
     */
    record Stack(String id, String name, String status, String reason, List<String> tags) {

        boolean isOf(String owner) {
            return tags.contains(OWNER + owner);
        }

        /** Returns whether this is the template last submitted. */
        boolean holds(HeatTemplate template) {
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
            return "/stacks/" + OpenStackSession.encoded(name) + "/" + OpenStackSession.encoded(id);
        }
    }

    /**
     * A resource in a Heat stack.
     *
     * @param id its physical id; empty until created
     * @param status same format as a stack's
     * @param created an ISO 8601 date
     */
    record StackResource(String name, String id, String status, String reason, String created) {

        /** A resource that Heat has not started on. */
        static final StackResource MISSING = new StackResource("", "", "", "", "");

        /** Returns whether the resource was created and is not being deleted. */
        boolean exists() {
            return status.equals("CREATE_COMPLETE") || status.matches("(UPDATE|CHECK)_.*");
        }

        /** Returns whether the resource is unusable. A failed update does not count. */
        boolean isBroken() {
            return status.equals("CREATE_FAILED") || status.equals("CHECK_FAILED");
        }

        boolean hasFailed() {
            return status.endsWith("_FAILED");
        }
    }

    /** Finds a stack by name, ignoring deleted ones that Heat still lists. */
    Optional<Stack> find(String name) {
        return cloud.get(OpenStackService.HEAT, "/stacks?name=" + OpenStackSession.encoded(name), "stacks")
                .valueStream()
                .map(HeatClient::stack)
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

    /** Lists a stack's resources; empty if it was just deleted. */
    List<StackResource> parts(Stack stack) {
        OpenStackResponse response =
                cloud.ask(OpenStackService.HEAT, "GET", stack.path() + "/resources", Optional.empty());
        if (response.isMissing()) {
            return List.of();
        }
        return response.json("resources")
                .path("resources")
                .valueStream()
                .map(tree -> new StackResource(
                        text(tree, "resource_name"),
                        text(tree, "physical_resource_id"),
                        text(tree, "resource_status"),
                        text(tree, "resource_status_reason"),
                        text(tree, "creation_time")))
                .toList();
    }

    /**
     * The content of a stack create or update request.
     *
     * @param subnets subnet ids by network
     */
    record StackRequest(String name, String owner, HeatTemplate template, Map<String, String> subnets) {
        private ObjectNode body() {
            ObjectNode body = Json.object();
            body.set("template", template.tree());
            ObjectNode parameters = body.putObject("parameters");
            subnets.forEach((network, id) -> parameters.put(HeatTemplate.subnet(network), id));
            // One failed server must not roll back the others.
            return body.put("disable_rollback", true).put("tags", OWNER + owner + "," + ORDER + template.digest());
        }
    }

    /** Starts creating a stack. */
    OpenStackResponse create(StackRequest request) {
        ObjectNode body = request.body().put("stack_name", request.name());
        return cloud.ask(OpenStackService.HEAT, "POST", "/stacks", Optional.of(body));
    }

    /** Starts a stack update, or retries a failed one. */
    OpenStackResponse replace(Stack stack, StackRequest request) {
        return cloud.ask(OpenStackService.HEAT, "PUT", stack.path(), Optional.of(request.body()));
    }

    /** Marks a resource unhealthy, so that the next {@link #replace} recreates it and its dependents. */
    OpenStackResponse markUnhealthy(Stack stack, String part) {
        ObjectNode body = Json.object().put("mark_unhealthy", true);
        body.put("resource_status_reason", "It was deleted by hand.");
        String path = stack.path() + "/resources/" + OpenStackSession.encoded(part);
        return cloud.ask(OpenStackService.HEAT, "PATCH", path, Optional.of(body));
    }

    /** Starts deleting a stack. */
    OpenStackResponse delete(Stack stack) {
        return cloud.ask(OpenStackService.HEAT, "DELETE", stack.path(), Optional.empty());
    }

    private static String text(JsonNode tree, String field) {
        return tree.path(field).stringValue("");
    }
}
