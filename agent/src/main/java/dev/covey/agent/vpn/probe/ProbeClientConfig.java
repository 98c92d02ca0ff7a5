package dev.covey.agent.vpn.probe;

import dev.covey.model.json.Json;
import dev.covey.model.vpn.InboundEndpoint;
import dev.covey.wire.EndpointItems;
import dev.covey.wire.XrayOutbound;
import dev.covey.wire.v1.ProbeTarget;
import java.util.List;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * The probing client's configuration: for each target, one Unix socket whose connections are tunnelled to that target.
 */
final class ProbeClientConfig {

    private ProbeClientConfig() {}

    static String socket(int target) {
        return target + ".sock";
    }

    /** Behind NAT, a machine often cannot reach its own public address. */
    static String host(ProbeTarget target) {
        return target.getOwn() ? "127.0.0.1" : target.getHost();
    }

    static byte[] json(List<ProbeTarget> targets) {
        ObjectNode config = Json.object();
        config.putObject("log").put("access", "none").put("loglevel", "none");
        ArrayNode inbounds = config.putArray("inbounds");
        ArrayNode outbounds = config.putArray("outbounds");
        ArrayNode rules = config.putObject("routing").putArray("rules");
        for (int i = 0; i < targets.size(); i++) {
            String tag = "target-" + i;
            // A plain tunnel would hand on the network "unix", which Shadowsocks takes for UDP.
            inbounds.addObject()
                    .put("tag", tag)
                    .put("listen", "/proc/self/cwd/" + socket(i) + ",0600")
                    .put("protocol", "http")
                    .putObject("settings")
                    .put("allowTransparent", true);
            outbound(outbounds.addObject().put("tag", tag), targets.get(i));
            rules.addObject().put("outboundTag", tag).putArray("inboundTag").add(tag);
        }
        return Json.bytes(config);
    }

    /** Matches what subscriptions give to users. */
    private static void outbound(ObjectNode outbound, ProbeTarget target) {
        InboundEndpoint endpoint = endpoint(target);
        outbound.setAll(XrayOutbound.of(endpoint, endpoint.stack().account(target.getCredential())));
    }

    static InboundEndpoint endpoint(ProbeTarget target) {
        return target.hasEndpoint()
                ? EndpointItems.endpoint(target.getEndpoint()).at(host(target))
                : new InboundEndpoint(
                        host(target),
                        target.getPort(),
                        target.getMasqueradeHost(),
                        target.getPublicKey(),
                        target.getShortId());
    }
}
