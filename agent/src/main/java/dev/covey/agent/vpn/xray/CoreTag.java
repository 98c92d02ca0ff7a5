package dev.covey.agent.vpn.xray;

import dev.covey.agent.vpn.driver.InboundConfig;
import dev.covey.model.vpn.ProtocolStack;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The tag that identifies an inbound in the VPN core. It encodes all that a restarted agent needs to know about the
 * inbound. Changed settings give a new tag, so the old and new listeners can briefly overlap.
 *
 * @param fingerprint see {@link InboundConfig#fingerprint}
 */
record CoreTag(String id, int port, String fingerprint, ProtocolStack stack) {

    private static final Pattern FORM =
            Pattern.compile("covey/([^/]+)/(\\d{1,5})/([0-9a-f]+)(?:/(\\w+),(\\w+),(\\w+),([\\w-]*),(.*))?");

    static CoreTag of(InboundConfig inbound) {
        return new CoreTag(inbound.id(), inbound.port(), inbound.fingerprint(), inbound.stack());
    }

    /** Reads a tag; empty for the core's own inbounds. */
    static Optional<CoreTag> parse(String tag) {
        Matcher form = FORM.matcher(tag);
        return form.matches()
                ? Optional.of(new CoreTag(form.group(1), Integer.parseInt(form.group(2)), form.group(3), stack(form)))
                : Optional.empty();
    }

    private static ProtocolStack stack(Matcher form) {
        return form.group(4) == null
                ? ProtocolStack.DEFAULT
                : new ProtocolStack(
                        ProtocolStack.Protocol.valueOf(form.group(4)),
                        ProtocolStack.Transport.valueOf(form.group(5)),
                        ProtocolStack.Security.valueOf(form.group(6)),
                        form.group(8),
                        form.group(7));
    }

    @Override
    public String toString() {
        String suffix = stack.equals(ProtocolStack.DEFAULT)
                ? ""
                : "/%s,%s,%s,%s,%s"
                        .formatted(stack.protocol(), stack.transport(), stack.security(), stack.cipher(), stack.path());
        return "covey/" + id + "/" + port + "/" + fingerprint + suffix;
    }
}
