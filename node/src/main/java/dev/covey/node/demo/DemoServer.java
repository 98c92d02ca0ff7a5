package dev.covey.node.demo;

import dev.covey.cli.client.ApiClient;
import dev.covey.cli.client.ApiTarget;
import dev.covey.cli.client.CliException;
import dev.covey.model.cluster.nodes.NodePorts;
import dev.covey.node.directory.DataDirectory;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * One of the demo's servers.
 *
 * @param directory holds its data directory and its log
 */
record DemoServer(String name, String zone, String address, int portBase, Path directory) {

    DataDirectory data() {
        return new DataDirectory(directory.resolve("data"));
    }

    Path log() {
        return directory.resolve("covey.log");
    }

    NodePorts ports() {
        return NodePorts.at(portBase);
    }

    /** Returns the options with which it creates or joins the cluster. */
    List<String> options() {
        String words = "--node-name %s --zone %s --port-base %d --listen %s --link0 %4$s --public-address %4$s"
                .formatted(name, zone, portBase, address);
        return List.of(words.split(" "));
    }

    /** Returns a client with the rights of root, if this is the active master. */
    Optional<ApiClient> ifActive() {
        try {
            Optional<ApiClient> client = ApiTarget.local(data().root()).map(ApiClient::new);
            client.ifPresent(master -> master.get("/readyz?active=true"));
            return client;
        } catch (CliException e) {
            return Optional.empty();
        }
    }
}
