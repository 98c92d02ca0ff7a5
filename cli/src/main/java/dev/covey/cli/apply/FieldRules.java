package dev.covey.cli.apply;

import dev.covey.cli.api.Api;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import tools.jackson.databind.JsonNode;

/**
 * Holds the rules about fields that the OpenAPI document does not express. A field's name means the same in every kind.
 */
final class FieldRules {

    private static final Set<String> SECRETS = Set.of(
            Api.CreateAdminRequest.PASSWORD,
            Api.AddRepositoryRequest.PASSPHRASE,
            Api.CreateCloudRequest.SECRET,
            Api.AddRepositoryRequest.SECRET_KEY,
            Api.CreateInboundRequest.PRIVATE_KEY,
            Api.CreateInboundRequest.SERVER_KEY,
            Api.AddDomainRequest.KEY,
            Api.CreateExitRequest.WIREGUARD,
            Api.CreateSecretRequest.VALUE);
    private static final Set<String> SEALED = Set.of(
            Api.CreateInstanceRequest.ENVIRONMENT,
            Api.CreateInstanceRequest.USER_DATA,
            Api.CreateInboundRequest.SALAMANDER);
    private static final Set<String> ORDERED = Set.of(
            Api.CreateInstanceRequest.COMMAND,
            Api.CreateInstanceRequest.ENTRYPOINT,
            Api.CreateInstanceRequest.BRIDGES,
            Api.CreateInstanceRequest.INTERFACES,
            Api.CreateInboundRequest.HOPS,
            Api.CreateInboundRequest.HOP_MASQUERADES,
            Api.CreateInboundRequest.SERVER_NAMES,
            Api.CreateInboundRequest.ADVERTISE);
    private static final Set<String> OF_CLOUD = Set.of(
            Api.CreateClusterRequest.IMAGE,
            Api.CreateClusterRequest.BASTION_IMAGE,
            Api.CreateClusterRequest.FLAVOR,
            Api.CreateClusterRequest.KEYPAIR,
            Api.CreateClusterRequest.BACKEND_NETWORK);

    /** The fields that are named like a kind, but hold something else. */
    private static final Set<String> NO_REFERENCES = Set.of(
            Api.CreateCloudRequest.USER,
            Api.CreateCloudRequest.SECRET,
            Api.CreateCloudRequest.DOMAIN,
            Api.CreateCloudRequest.NETWORK,
            Api.CreateSplitListRequest.DOMAINS,
            Api.CreateSplitListRequest.NETWORKS,
            Api.CreateAdminRequest.PLANS,
            Api.CreateClusterRequest.JOB,
            Api.Cluster.Counts.USERS);

    private static final Map<String, Optional<DeclaredKind>> TARGETS = new ConcurrentHashMap<>();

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
            case Api.CreateInstanceRequest.Volume.READ_ONLY -> !value.asBoolean(true);
            case Api.CreateUserRequest.RESET -> value.asString("").equals("never");
            case Api.CreateUserRequest.DEVICE_LIMIT,
                    Api.CreateUserRequest.ADDRESS_LIMIT,
                    Api.CreateUserRequest.HOLD_SECONDS -> value.asLong(1) == 0;
            default -> false;
        };
    }

    /** Returns whether the order of the list matters. */
    static boolean isOrdered(String field) {
        return ORDERED.contains(field);
    }

    /** Returns the kind whose names or ids the field holds. A field that is named like a kind needs no entry. */
    static Optional<DeclaredKind> target(String field) {
        return TARGETS.computeIfAbsent(field, FieldRules::findTarget);
    }

    private static Optional<DeclaredKind> findTarget(String field) {
        return switch (field) {
            case Api.CreateInboundRequest.HOPS,
                    Api.CreateInstanceRequest.PREFER,
                    Api.UpdateVolumeRequest.REPLICATE_TO -> DeclaredKind.of("node");
            case Api.CreateClusterRequest.VPN_ROUTE -> DeclaredKind.of("route");
            case Api.CreateUserRequest.OWNER -> DeclaredKind.of("admin");
            case Api.PullImageRequest.LOGIN -> DeclaredKind.of("secret");
            case Api.CreateInstanceRequest.BACKEND_NETWORK -> DeclaredKind.of("network");
            case Api.CreateClusterRequest.BASTION_IMAGE -> DeclaredKind.of("image");
            default -> NO_REFERENCES.contains(field) ? Optional.empty() : DeclaredKind.namedBy(field);
        };
    }

    /** Returns whether the field names something of the cloud if its elastic cluster runs in one. */
    static boolean isOfCloud(String field) {
        return OF_CLOUD.contains(field);
    }
}
