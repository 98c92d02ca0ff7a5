package dev.covey.master.elastic.openstack;

import dev.covey.master.elastic.openstack.ProjectInventory.Item;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Lists the resources that an OpenStack project can create servers from. */
record ProjectInventoryClient(OpenStackSession cloud) {

    /** Fetches the images, flavors, networks and key pairs. */
    ProjectInventory fetch() {
        return new ProjectInventory(
                items(cloud.list(OpenStackService.GLANCE, "/images?status=active", "images", "id")),
                items(cloud.list(OpenStackService.NOVA, "/flavors", "flavors", "id")),
                items(cloud.list(OpenStackService.NEUTRON, "/networks", "networks", "id")),
                keypairs());
    }

    private static List<Item> items(List<JsonNode> list) {
        return list.stream()
                .map(item -> new Item(text(item, "id"), text(item, "name")))
                .toList();
    }

    private List<Item> keypairs() {
        return cloud.get(OpenStackService.NOVA, "/os-keypairs", "keypairs")
                .valueStream()
                .map(item -> text(item.path("keypair"), "name"))
                .map(name -> new Item(name, name))
                .toList();
    }

    /**
     * Picks one subnet id per network, deterministically, since a change would recreate resources.
     *
     * @param networks ids or names
     */
    Map<String, String> subnets(Set<String> networks) {
        return networks.stream().collect(Collectors.toMap(network -> network, this::subnet));
    }

    private String subnet(String network) {
        return Stream.of("id", "name")
                .flatMap(by -> find("/networks?" + by + "=", network, "networks"))
                .limit(1)
                .flatMap(found -> find("/subnets?network_id=", text(found, "id"), "subnets"))
                .min(Comparator.comparingInt(
                                (JsonNode subnet) -> subnet.path("ip_version").asInt(4))
                        .thenComparing(subnet -> text(subnet, "created_at"))
                        .thenComparing(subnet -> text(subnet, "id")))
                .map(subnet -> text(subnet, "id"))
                .orElseThrow(() ->
                        OpenStackProblems.refused("The cloud has no network '%s' with a subnet.".formatted(network)));
    }

    private Stream<JsonNode> find(String path, String value, String field) {
        return cloud.get(OpenStackService.NEUTRON, path + OpenStackSession.encoded(value), field)
                .valueStream();
    }

    private static String text(JsonNode tree, String field) {
        return tree.path(field).stringValue("");
    }
}
