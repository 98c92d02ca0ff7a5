package dev.covey.master.vpn.inbounds;

import dev.covey.master.platform.dispatch.DispatchContext;
import dev.covey.master.platform.dispatch.DispatchFeature;
import dev.covey.model.Key;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.runtime.resource.Resources;
import java.util.List;

/**
 * Rebuilds the assignments of a chain as soon as one of its workers changes its address or is removed. Nodes are
 * watched already. For the dispatcher's thread.
 */
public record ChainRefresher(DispatchContext context) implements DispatchFeature {

    @Override
    public void changed(Resources resources, List<String> rows) {
        String prefix = Key.specPrefix(CoreKinds.NODE);
        List<String> nodes = rows.stream()
                .filter(row -> row.startsWith(prefix))
                .map(row -> row.substring(prefix.length()))
                .toList();
        if (!nodes.isEmpty()) {
            resources.stream(VpnKinds.INBOUND)
                    .filter(inbound ->
                            !inbound.spec().hops().isEmpty() && nodes.stream().anyMatch(inbound.spec()::passes))
                    .forEach(inbound -> context.assignments().reload(resources, inbound.key()));
        }
    }
}
