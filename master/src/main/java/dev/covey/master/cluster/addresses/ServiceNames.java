package dev.covey.master.cluster.addresses;

import dev.covey.runtime.resource.Resources;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Names a product's services in the cluster's DNS zone, or below its DNS name. Pure and thread-safe. */
public interface ServiceNames {
    /** One service. */
    interface NamedService {
        /** Returns the id of its resource. */
        String id();

        /** Returns its DNS label, in lower case. */
        String label();

        /** Returns the one address that its name has, if it has a floating address that is in use. */
        Optional<String> floatingAddress();

        /** Returns the ids of the nodes that serve it now. */
        Set<String> nodes();
    }

    /** Returns the services that have a valid label below a domain. */
    List<NamedService> below(String domain, Resources resources);

    /** Returns the prefixes of the rows on which the answers depend, besides those of nodes and clusters. */
    Set<String> inputs();
}
