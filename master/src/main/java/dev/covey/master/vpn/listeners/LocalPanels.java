package dev.covey.master.vpn.listeners;

import dev.covey.master.platform.command.SecretUnsealer;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.store.StoreView;
import dev.covey.wire.v1.PanelItem;
import java.util.List;
import java.util.function.Supplier;

/**
 * Supplies the panels whose imported subscription URLs a master serves, from the master's own copy of the store. For
 * one thread at a time.
 */
public final class LocalPanels implements Supplier<List<PanelItem>> {
    private final Supplier<Resources> local;
    private final String self;
    private final SecretUnsealer unsealer;
    private List<PanelItem> planned = List.of();
    private long plannedAt;

    /** Creates the supplier for the master with the id {@code self}. */
    public LocalPanels(Supplier<Resources> local, String self, SecretUnsealer unsealer) {
        this.local = local;
        this.self = self;
        this.unsealer = unsealer;
    }

    @Override
    public List<PanelItem> get() {
        Resources resources = local.get();
        StoreView view = resources.view();
        if (view.revision() != plannedAt) {
            planned = resources
                    .get(CoreKinds.NODE, self)
                    .map(node -> new ImportedUrlPlanner(resources, node).items(unsealer))
                    .orElse(List.of());
            plannedAt = view.revision();
        }
        return planned;
    }
}
