package dev.covey.master.vpn.imported;

import dev.covey.master.platform.command.SecretUnsealer;
import dev.covey.model.FieldChecks;
import dev.covey.model.Resource;
import dev.covey.model.StoredAt;
import dev.covey.model.json.EnumNames;
import dev.covey.model.json.Json;
import dev.covey.model.json.StoredJson;
import dev.covey.model.vpn.ProtocolStack;
import dev.covey.model.vpn.ProtocolStack.Protocol;
import dev.covey.model.vpn.UserSpec;
import dev.covey.model.vpn.VpnAccount;
import dev.covey.wire.v1.ImportedSecretItem;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * A secret with which a user logged in to another panel's inbounds.
 *
 * @param protocol The protocol of the inbounds that accept it.
 * @param secret A UUID for VLESS and VMess, the user's key in base64 for Shadowsocks 2022, else a password.
 * @param flow For VLESS: xtls-rprx-vision, or none.
 * @param method The cipher; required for Shadowsocks.
 * @param routes The routes whose inbounds accept it.
 */
@StoredAt("sealed/imported-secrets")
public record ImportedSecret(
        Protocol protocol, String secret, Optional<String> flow, Optional<String> method, List<String> routes) {
    /** The most that a user can have. */
    public static final int MAX_PER_USER = 64;

    /** Refuses what would break an inbound in the core, and writes the secret in its canonical form. */
    public ImportedSecret {
        flow = flow.filter(text -> !text.isEmpty());
        method = method.filter(text -> !text.isEmpty()).map(text -> text.replace("20-poly", "20-ietf-poly"));
        routes = routes.stream().sorted().distinct().toList();
        FieldChecks.require(
                !routes.isEmpty() && routes.size() <= 64, "routes", "must name 1 to 64 routes for each secret.");
        FieldChecks.require(
                !secret.isEmpty()
                        && secret.length() <= 256
                        && StandardCharsets.UTF_8.newEncoder().canEncode(secret),
                "secret",
                "must have 1 to 256 characters.");
        FieldChecks.require(
                flow.isEmpty() || (protocol == Protocol.VLESS && flow.get().equals(VpnAccount.VISION)),
                "flow",
                "can only be " + VpnAccount.VISION + ", and only for VLESS.");
        FieldChecks.require(
                method.isPresent() == (protocol == Protocol.SHADOWSOCKS),
                "method",
                "is required for Shadowsocks, and only there.");
        ProtocolStack stack = protocol == Protocol.SHADOWSOCKS
                ? new ProtocolStack(
                        protocol, ProtocolStack.Transport.TCP, ProtocolStack.Security.NONE, "", method.orElse(""))
                : new ProtocolStack(
                        protocol,
                        protocol == Protocol.HYSTERIA2 ? ProtocolStack.Transport.QUIC : ProtocolStack.Transport.TCP,
                        ProtocolStack.Security.TLS,
                        "",
                        "");
        secret = protocol == Protocol.VLESS || protocol == Protocol.VMESS ? secret.toLowerCase(Locale.ROOT) : secret;
        FieldChecks.require(
                stack.accepts(new VpnAccount(secret, "", stack.cipher())),
                "secret",
                stack.keyBytes() > 0 ? "must be " + stack.keyBytes() + " bytes in base64." : "must be a UUID.");
        secret = stack.keyBytes() > 0
                ? Base64.getEncoder().encodeToString(Base64.getDecoder().decode(secret))
                : secret;
    }

    /**
     * Returns a user's secrets, with the ids of their routes.
     *
     * @throws dev.covey.model.ProblemException if they cannot be unsealed
     */
    public static List<ImportedSecret> of(Resource<UserSpec, ?> user, SecretUnsealer unsealer) {
        return user.spec()
                .imported()
                .flatMap(account -> account.secrets().sealed())
                .map(box -> List.of(
                        StoredJson.read(Json.utf8(unsealer.open(user.key().specRow(), box)), ImportedSecret[].class)))
                .orElse(List.of());
    }

    /** Returns what the core tells accounts apart by. VLESS ignores the third group of a UUID. */
    String identity() {
        return protocol + " " + method.orElse("") + " "
                + (protocol == Protocol.VLESS ? secret.substring(0, 14) + secret.substring(18) : secret);
    }

    /** The core would accept both, and lock out one when the other is removed. */
    boolean collidesWith(ImportedSecret other) {
        return protocol == other.protocol
                && identity().equals(other.identity())
                && !Collections.disjoint(routes, other.routes);
    }

    ImportedSecret on(List<String> otherRoutes) {
        return new ImportedSecret(protocol, secret, flow, method, otherRoutes);
    }

    /** Returns the form in which workers get it. */
    public ImportedSecretItem toItem() {
        return ImportedSecretItem.newBuilder()
                .setProtocol(EnumNames.of(protocol))
                .setSecret(secret)
                .setFlow(flow.orElse(""))
                .setMethod(method.orElse(""))
                .build();
    }

    @Override
    public String toString() {
        return "ImportedSecret[" + protocol + "]";
    }
}
