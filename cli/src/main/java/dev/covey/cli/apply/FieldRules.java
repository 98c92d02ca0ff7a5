package dev.covey.cli.apply;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import tools.jackson.databind.JsonNode;

/** What the OpenAPI document does not say about fields. A field's name means the same in every kind. */
final class FieldRules {

    private static final Set<String> SECRETS =
            Set.of("password", "passphrase", "secret", "secretKey", "privateKey", "serverKey", "key", "value");
    private static final Set<String> SEALED = Set.of("environment", "userData");
    private static final Set<String> ORDERED =
            Set.of("command", "bridges", "hops", "hopMasquerades", "serverNames", "advertise");

    private FieldRules() {}

    /** Returns whether the value must come from the environment or a file. */
    static boolean isSecret(String field) {
        return SECRETS.contains(field);
    }

    /** Returns whether the API shows only that the field is set, or only its keys. */
    static boolean isSealed(String field) {
        return SEALED.contains(field);
    }

    /** Returns whether the API takes the value for none, and then leaves the field out. */
    static boolean meansNone(String field, JsonNode value) {
        return switch (field) {
            case "reset" -> value.asString("").equals("never");
            case "deviceLimit", "addressLimit", "holdSeconds" -> value.asLong(1) == 0;
            default -> false;
        };
    }

    /** Returns whether the order of the list matters. */
    static boolean isOrdered(String field) {
        return ORDERED.contains(field);
    }

    /** Returns the kind whose names or ids the field holds. */
    static Optional<DeclaredKind> target(String field) {
        return Optional.ofNullable(
                switch (field) {
                    case "node", "nodes", "hops", "prefer", "replicateTo" -> DeclaredKind.NODE;
                    case "route", "routes", "vpnRoute" -> DeclaredKind.ROUTE;
                    case "plan" -> DeclaredKind.PLAN;
                    case "owner" -> DeclaredKind.ADMIN;
                    case "flavor" -> DeclaredKind.FLAVOR;
                    case "splitList" -> DeclaredKind.SPLIT_LIST;
                    case "keypair" -> DeclaredKind.KEYPAIR;
                    case "secrets", "login" -> DeclaredKind.SECRET;
                    case "backendNetwork" -> DeclaredKind.NETWORK;
                    case "cloud" -> DeclaredKind.CLOUD;
                    case "image", "bastionImage" -> DeclaredKind.IMAGE;
                    case "pool" -> DeclaredKind.POOL;
                    case "volume", "volumes" -> DeclaredKind.VOLUME;
                    case "instance", "instances" -> DeclaredKind.INSTANCE;
                    case "cluster" -> DeclaredKind.CLUSTER;
                    default -> null;
                });
    }

    /** Returns whether the field names something of the cloud if its elastic cluster runs in one. */
    static boolean isOfCloud(String field) {
        return List.of("image", "bastionImage", "flavor", "keypair", "backendNetwork")
                .contains(field);
    }
}
