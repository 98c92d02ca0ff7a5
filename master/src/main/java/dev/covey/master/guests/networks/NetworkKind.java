package dev.covey.master.guests.networks;

import dev.covey.master.platform.api.AccessLevel;
import dev.covey.master.platform.api.ResourceHeader;
import dev.covey.master.platform.api.ViewContext;
import dev.covey.master.platform.claims.ClaimRegistry;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.master.platform.kinds.ResourceKind;
import dev.covey.master.platform.kinds.ResourceSettings;
import dev.covey.master.platform.trash.TrashRows;
import dev.covey.model.FlattenedFields;
import dev.covey.model.Key;
import dev.covey.model.KindDescription.Column;
import dev.covey.model.NoStatus;
import dev.covey.model.Resource;
import dev.covey.model.claims.Claim;
import dev.covey.model.claims.ClaimUse;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.NetworkSpec;
import dev.covey.model.net.CidrBlock;
import dev.covey.runtime.resource.Resources;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Private networks for instances. */
public final class NetworkKind {

    private NetworkKind() {}

    /** Returns the declaration. */
    public static ResourceKind<NetworkSpec, NoStatus> declare() {
        return ResourceKind.of(GuestKinds.NETWORK, NetworkView.class, NetworkView::of)
                .writtenBy(AccessLevel.OPERATOR)
                .settings(ResourceSettings.of(NetworkSpec.class)
                        .computing("range", (_, resources) -> freeRange(resources, Optional.empty())))
                .delete("Deletes a network that no instance uses.")
                .columns(
                        "Manages private networks for instances.",
                        Column.of("Range", "range"),
                        Column.of("Instances", "instances.name"),
                        Column.of("Addresses", "instances.address"));
    }

    /** A private network as the API returns it. */
    public record NetworkView(
            @FlattenedFields ResourceHeader header,
            @FlattenedFields NetworkSpec spec,
            List<Attachment> instances) {

        /** Builds the view of a stored resource. */
        public static NetworkView of(Resource<?, ?> resource, NetworkSpec spec, ViewContext context) {
            return new NetworkView(
                    ResourceHeader.of(resource),
                    spec,
                    context.resources().list(GuestKinds.INSTANCE).stream()
                            .filter(each -> !each.spec().runsInCloud()
                                    && each.spec().setting().network().equals(resource.id()))
                            .map(each -> new Attachment(
                                    each.id(),
                                    each.name(),
                                    each.spec().setting().address()))
                            .toList());
        }
    }

    /** An instance in a network. */
    public record Attachment(String id, String name, String address) {}

    /**
     * Returns the range of an earlier network if that is free, or else the first usual one that is. Those in the trash
     * come last, because their containers may still be shutting down, and a restore wants them back.
     */
    public static String freeRange(Resources resources, Optional<NetworkSpec> earlier) {
        ClaimRegistry claims = ClaimRegistry.of(resources);
        var owner = new Claim.Owner(new Key(GuestKinds.NETWORK, ""), "a new network");
        Set<String> trashed = TrashRows.allSaved(resources.view(), GuestKinds.NETWORK)
                .map(NetworkSpec::range)
                .collect(Collectors.toSet());
        return Stream.concat(
                        earlier.map(network -> CidrBlock.parse(network.range())).stream(),
                        NetworkSpec.usualRanges()
                                .sorted(Comparator.comparing(range -> trashed.contains(range.toString()))))
                .filter(range -> claims.isFree(owner.addresses("", range, ClaimUse.NETWORK)))
                .findFirst()
                .orElseThrow(() -> CommandPreconditions.conflict(
                        "no_range", "All the usual ranges are in use. Choose a range for this network."))
                .toString();
    }
}
