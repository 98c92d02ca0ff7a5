package dev.covey.master.elastic.openstack;

import dev.covey.model.FieldChecks;
import java.util.List;

/** Checks that an image, flavor, keypair or network exists in a cloud, and suggests alternatives if not. */
public record CloudResourceValidator(ProjectInventory offer) {

    private static final int MAX_NAMED = 10;

    /**
     * Rejects an unknown name or id.
     *
     * @param field the API field: image, flavor, keypair, or a network field
     * @param wanted the name or id; empty is always accepted
     */
    public void check(String field, String wanted) {
        List<ProjectInventory.Item> items = switch (field) {
            case "image" -> offer.images();
            case "flavor" -> offer.flavors();
            case "keypair" -> offer.keypairs();
            default -> offer.networks();
        };
        boolean there =
                wanted.isEmpty() || items.stream().anyMatch(i -> i.name().equals(wanted) || i.id().equals(wanted));
        String names = String.join(
                ", ",
                items.stream().map(ProjectInventory.Item::name).limit(MAX_NAMED).toList());
        FieldChecks.that(there, field, "one that exists in the cloud, such as " + names, wanted);
    }
}
