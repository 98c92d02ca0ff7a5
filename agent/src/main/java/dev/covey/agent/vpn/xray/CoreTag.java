package dev.covey.agent.vpn.xray;

import dev.covey.agent.vpn.driver.InboundConfig;
import dev.covey.model.vpn.WayIn;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The tag that identifies an inbound in the VPN core. It encodes all that a restarted agent needs to know about the
 * inbound. Changed settings give a new tag, so the old and new listeners can briefly overlap.
 *
 * @param fingerprint see {@link InboundConfig#fingerprint}
 */
record CoreTag(String id, int port, String fingerprint, WayIn way) {

    private static final Pattern FORM =
            Pattern.compile("covey/([^/]+)/(\\d{1,5})/([0-9a-f]+)(?:/(\\w+),(\\w+),(\\w+),([\\w-]*),(.*))?");

    static CoreTag of(InboundConfig inbound) {
        return new CoreTag(inbound.id(), inbound.port(), inbound.fingerprint(), inbound.way());
    }

    /** Reads a tag; empty for the core's own inbounds. */
    static Optional<CoreTag> parse(String tag) {
        Matcher form = FORM.matcher(tag);
        return form.matches()
                ? Optional.of(new CoreTag(form.group(1), Integer.parseInt(form.group(2)), form.group(3), way(form)))
                : Optional.empty();
    }

    private static WayIn way(Matcher form) {
        return form.group(4) == null
                ? WayIn.DEFAULT
                : new WayIn(
                        WayIn.Protocol.valueOf(form.group(4)),
                        WayIn.Transport.valueOf(form.group(5)),
                        WayIn.Security.valueOf(form.group(6)),
                        form.group(8),
                        form.group(7));
    }

    @Override
    public String toString() {
        String suffix = way.equals(WayIn.DEFAULT)
                ? ""
                : "/%s,%s,%s,%s,%s"
                        .formatted(way.protocol(), way.transport(), way.security(), way.cipher(), way.path());
        return "covey/" + id + "/" + port + "/" + fingerprint + suffix;
    }
}
