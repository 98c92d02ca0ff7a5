package dev.covey.master.elastic.openstack;

import dev.covey.master.elastic.openstack.HeatClient.StackResource;
import dev.covey.model.json.Json;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Creates server images with Nova's {@code createImage} action. Each image carries the id of the operation that
 * requested it, so that another master can find the image after a failover.
 */
record NovaSnapshotClient(OpenStackSession cloud) {

    private static final String OPERATION = "covey_operation";

    /** Returns the id of an instance's server; empty if it does not exist yet. */
    Optional<String> server(String stack, String owner, String instance) {
        HeatClient heat = new HeatClient(cloud);
        return heat.find(stack).filter(found -> found.isOf(owner)).stream()
                .flatMap(found -> heat.parts(found).stream())
                .filter(resource -> resource.name().equals(HeatTemplate.SERVER + instance) && resource.exists())
                .max(Comparator.comparing(StackResource::created))
                .map(StackResource::id);
    }

    /** Returns whether an image with this name exists that this operation did not create. */
    boolean isTaken(String name, String operation) {
        return images(name).anyMatch(image -> !isOf(image, operation));
    }

    /** Returns the Glance status of an operation's image; empty if there is none. */
    Optional<String> status(String name, String operation) {
        return images(name)
                .filter(image -> isOf(image, operation))
                .map(image -> image.path("status").stringValue(""))
                .findFirst();
    }

    private Stream<JsonNode> images(String name) {
        String path = "/images?name=" + OpenStackSession.encoded(name);
        return cloud.list(OpenStackService.GLANCE, path, "images", "id").stream()
                .filter(image -> image.path("name").stringValue("").equals(name));
    }

    private static boolean isOf(JsonNode image, String operation) {
        return image.path(OPERATION).stringValue("").equals(operation);
    }

    /** Starts creating an image from a server. */
    void begin(String server, String name, String operation) {
        ObjectNode body = Json.object();
        ObjectNode image = body.putObject("createImage").put("name", name);
        image.putObject("metadata").put(OPERATION, operation);
        String path = "/servers/" + OpenStackSession.encoded(server) + "/action";
        OpenStackResponse response = cloud.ask(OpenStackService.NOVA, "POST", path, Optional.of(body));
        if (!response.isSuccess()) {
            throw OpenStackProblems.refused(response.refusal());
        }
    }
}
