package dev.covey.agent.guests.docker;

import dev.covey.model.json.Json;
import dev.covey.wire.v1.InstanceItem;
import java.io.IOException;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Builds the request that creates an instance's container on the node with this id. */
record ContainerSettings(String node, DockerNetworks networks, ContainerMounts mounts, UserNamespaces users) {

    /** Creates the container's network if it is missing. */
    ObjectNode of(DockerConnection docker, InstanceItem instance, String image) throws IOException {
        ObjectNode container = Json.object().put("Image", image);
        container.putObject("Labels").put(DockerEngine.NODE, node).put(DockerEngine.INSTANCE, instance.getId());
        container.putObject("Volumes");
        instance.getEnvironmentList().forEach(container.putArray("Env")::add);
        ObjectNode host = ContainerLimits.of(instance);
        container.set("HostConfig", host);
        DockerNetworks.publish(instance, container);
        ArrayNode binds = host.putArray("Binds");
        if (instance.hasNetwork()) {
            networks.attach(docker, instance, container);
        } else {
            networks.attachAlone(docker, instance, container);
        }
        mounts.binds(instance).forEach(binds::add);
        users.configure(docker, instance, container);
        new InstanceBootstrapFiles(instance).setCommand(docker, image, container);
        return container;
    }
}
