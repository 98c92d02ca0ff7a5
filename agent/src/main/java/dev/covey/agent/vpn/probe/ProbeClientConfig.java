package dev.covey.agent.vpn.probe;

import dev.covey.model.json.Json;
import dev.covey.wire.v1.ProbeTarget;
import java.util.List;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** The probing client's configuration: one Unix socket for each target, tunnelled to it. */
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
            inbounds.addObject()
                    .put("tag", tag)
                    .put("listen", "/proc/self/cwd/" + socket(i) + ",0600")
                    .put("protocol", "dokodemo-door")
                    .putObject("settings")
                    .put("address", "probe.invalid")
                    .put("port", 80)
                    .put("network", "unix");
            outbound(outbounds.addObject().put("tag", tag), targets.get(i));
            rules.addObject().put("outboundTag", tag).putArray("inboundTag").add(tag);
        }
        return Json.bytes(config);
    }

    /** Matches what subscriptions give to users. */
    private static void outbound(ObjectNode outbound, ProbeTarget target) {
        outbound.put("protocol", "vless")
                .putObject("settings")
                .putArray("vnext")
                .addObject()
                .put("address", host(target))
                .put("port", target.getPort())
                .putArray("users")
                .addObject()
                .put("id", target.getCredential())
                .put("encryption", "none")
                .put("flow", "xtls-rprx-vision");
        outbound.putObject("streamSettings")
                .put("network", "raw")
                .put("security", "reality")
                .putObject("realitySettings")
                .put("serverName", target.getMasqueradeHost())
                .put("fingerprint", "chrome")
                .put("publicKey", target.getPublicKey())
                .put("shortId", target.getShortId());
    }
}
