package dev.covey.master.wiring;

import dev.covey.master.cluster.ProductSet;
import dev.covey.master.elastic.ElasticProduct;
import dev.covey.master.guests.GuestProduct;
import dev.covey.master.vpn.VpnProduct;
import dev.covey.master.vpn.inbounds.SiteProbe;
import dev.covey.master.vpn.uploads.ImportUploads;
import java.util.List;
import java.util.Optional;

/** Names the products that Covey ships. This is the only place in the master that knows all of them. */
public final class AllProducts {
    /**
     * All products, for a caller that neither checks masquerade sites nor serves the console's uploads of other panels.
     */
    public static final ProductSet DEFAULT = of(_ -> SiteProbe.Finding.UNCHECKED, Optional.empty());

    private AllProducts() {}

    /** Returns all products; see {@link VpnProduct} for the parameters. */
    public static ProductSet of(SiteProbe probe, Optional<ImportUploads> importer) {
        return new ProductSet(List.of(
                new VpnProduct(probe, importer),
                new GuestProduct(ElasticProduct.SECRET_CONSUMERS, ElasticProduct.BACKUP_SUBJECTS),
                new ElasticProduct()));
    }
}
