package dev.covey.agent.vpn.xray;

import dev.covey.agent.vpn.driver.InboundConfig;
import dev.covey.model.vpn.ProtocolStack;
import java.net.InetAddress;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The tag that identifies an inbound in the VPN core. It encodes all that a restarted agent needs to know about the
 * inbound. Changed settings give a new tag, so the old and new listeners can briefly overlap. The core reads the id,
 * too.
 *
 * @param address the loopback address of a listener behind a shared port; empty if it has the public port
 * @param fingerprint see {@link InboundConfig#fingerprint}
 */
record CoreTag(String id, String address, int port, String fingerprint, ProtocolStack stack) {

    private static final Pattern FORM = Pattern.compile(
            "covey/([^/]+)/(?:([0-9.]+):)?(\\d{1,5})/([0-9a-f]+)(?:/(\\w+),(\\w+),(\\w+),([\\w-]*),(.*))?");

    static CoreTag of(InboundConfig inbound) {
        return new CoreTag(
                inbound.id(), inbound.placement().address(), inbound.port(), inbound.fingerprint(), inbound.stack());
    }

    /** Reads a tag; empty for the core's own inbounds. */
    static Optional<CoreTag> parse(String tag) {
        Matcher form = FORM.matcher(tag);
        return form.matches()
                ? Optional.of(new CoreTag(
                        form.group(1),
                        Objects.requireNonNullElse(form.group(2), ""),
                        Integer.parseInt(form.group(3)),
                        form.group(4),
                        stack(form)))
                : Optional.empty();
    }

    private static ProtocolStack stack(Matcher form) {
        return form.group(5) == null
                ? ProtocolStack.DEFAULT
                : new ProtocolStack(
                        ProtocolStack.Protocol.valueOf(form.group(5)),
                        ProtocolStack.Transport.valueOf(form.group(6)),
                        ProtocolStack.Security.valueOf(form.group(7)),
                        form.group(9),
                        form.group(8));
    }

    boolean listensAt(InetAddress local) {
        return address.isEmpty() || address.equals(local.getHostAddress());
    }

    @Override
    public String toString() {
        String suffix = stack.equals(ProtocolStack.DEFAULT)
                ? ""
                : "/%s,%s,%s,%s,%s"
                        .formatted(stack.protocol(), stack.transport(), stack.security(), stack.cipher(), stack.path());
        return "covey/" + id + "/" + (address.isEmpty() ? "" : address + ":") + port + "/" + fingerprint + suffix;
    }
}
