package dev.covey.master.guests.instances;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.covey.master.platform.api.AccessLevel;
import dev.covey.master.platform.api.ResourceHeader;
import dev.covey.master.platform.api.ViewContext;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.master.platform.kinds.ResourceChange;
import dev.covey.master.platform.kinds.ResourceKind;
import dev.covey.master.platform.kinds.ResourceSettings;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.KindDescription.Column;
import dev.covey.model.NetworkSpec;
import dev.covey.model.NoStatus;
import dev.covey.model.PrivateSubnet;
import dev.covey.model.Resource;
import dev.covey.model.Type;
import dev.covey.runtime.resource.Resources;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Private networks for instances. */
public final class NetworkKind {

    /** Providers seldom use 10.200 to 10.249 for their own private networks. */
    private static final int FIRST = 200;

    private static final int LAST = 249;

    private NetworkKind() {}

    /** Returns the declaration. */
    public static ResourceKind<NetworkSpec, NoStatus> declare() {
        return ResourceKind.of(Type.NETWORK, NetworkView.class)
                .writtenBy(AccessLevel.OPERATOR)
                .settings(ResourceSettings.of(NetworkSpec.class)
                        .computing("range", (_, resources) -> freeRange(resources))
                        .check(NetworkKind::check))
                .delete("Deletes a network that no instance uses.")
                .columns(
                        "Manages private networks for instances.",
                        Column.of("Range", "range"),
                        Column.of("Instances", "instances.name"),
                        Column.of("Addresses", "instances.address"));
    }

    /** A private network as the API returns it. */
    public record NetworkView(
            @JsonUnwrapped ResourceHeader header,
            @JsonUnwrapped NetworkSpec spec,
            List<Attachment> instances) {

        /** Builds the view of a stored resource. */
        public static NetworkView of(Resource<?, ?> resource, NetworkSpec spec, ViewContext context) {
            return new NetworkView(
                    ResourceHeader.of(resource),
                    spec,
                    context.resources().list(Type.INSTANCE).stream()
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

    private static void check(NetworkSpec network, ResourceChange change) {
        overlapping(change.resources(), network.subnet())
                .filter(other -> !other.key().equals(change.key()))
                .findFirst()
                .ifPresent(other -> {
                    throw CommandPreconditions.conflict(
                            "range_taken",
                            "The range %s overlaps network '%s', which has %s. Choose another range."
                                    .formatted(
                                            network.range(),
                                            other.name(),
                                            other.spec().range()));
                });
        change.builder().expectUnchanged(Key.specPrefix(Kind.NETWORK));
    }

    private static String freeRange(Resources resources) {
        return IntStream.rangeClosed(FIRST, LAST)
                .mapToObj("10.%d.0.0/16"::formatted)
                .filter(range -> overlapping(resources, PrivateSubnet.parse(range))
                        .findAny()
                        .isEmpty())
                .findFirst()
                .orElseThrow(() -> CommandPreconditions.conflict(
                        "no_range", "All ranges from 10.200 to 10.249 are taken. Choose a range for this network."));
    }

    private static Stream<Resource<NetworkSpec, NoStatus>> overlapping(Resources resources, PrivateSubnet range) {
        return resources.list(Type.NETWORK).stream()
                .filter(other -> other.spec().subnet().overlaps(range));
    }
}
