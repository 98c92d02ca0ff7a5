package dev.covey.master.api.resource;

import dev.covey.master.openstack.Offer;
import dev.covey.model.Check;
import java.util.List;

/** Refuses what a cloud does not have, and says what it has instead. */
record Menu(Offer offer) {

    private static final int MOST_NAMED = 10;

    /**
     * Refuses a name or id that is not there.
     *
     * @param field of the API: image, flavor, keypair, or one for a network
     * @param wanted empty for nothing, which is always there
     */
    void check(String field, String wanted) {
        List<Offer.Item> items =
                switch (field) {
                    case "image" -> offer.images();
                    case "flavor" -> offer.flavors();
                    case "keypair" -> offer.keypairs();
                    default -> offer.networks();
                };
        boolean there =
                wanted.isEmpty()
                        || items.stream()
                                .anyMatch(i -> i.name().equals(wanted) || i.id().equals(wanted));
        String names =
                String.join(", ", items.stream().map(Offer.Item::name).limit(MOST_NAMED).toList());
        Check.that(there, field, "one that exists in the cloud, such as " + names, wanted);
    }
}
