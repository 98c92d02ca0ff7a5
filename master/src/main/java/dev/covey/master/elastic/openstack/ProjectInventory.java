package dev.covey.master.elastic.openstack;

import java.util.List;

/**
 * The resources available in an OpenStack project.
 *
 * @param images those that can be started
 */
public record ProjectInventory(List<Item> images, List<Item> flavors, List<Item> networks, List<Item> keypairs) {

    /** Copies the lists. */
    public ProjectInventory {
        images = List.copyOf(images);
        flavors = List.copyOf(flavors);
        networks = List.copyOf(networks);
        keypairs = List.copyOf(keypairs);
    }

    /** An image, flavor, network or key pair. The name need not be unique. */
    public record Item(String id, String name) {}
}
