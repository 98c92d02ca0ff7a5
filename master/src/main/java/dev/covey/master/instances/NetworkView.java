package dev.covey.master.instances;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.covey.master.platform.api.ResourceHeader;
import dev.covey.master.platform.api.ViewContext;
import dev.covey.model.NetworkSpec;
import dev.covey.model.Resource;
import dev.covey.model.Type;
import java.util.List;

/**
 * A private network as the API returns it.
 *
 * @param range Address range, such as 10.200.0.0/16.
 */
public record NetworkView(@JsonUnwrapped ResourceHeader header, String range, List<Attachment> instances) {
    /** Builds the view of a stored resource. */
    public static NetworkView of(Resource<?, ?> resource, NetworkSpec spec, ViewContext context) {
        return new NetworkView(
                ResourceHeader.of(resource),
                spec.range(),
                context.resources().list(Type.INSTANCE).stream()
                        .filter(each -> !each.spec().runsInCloud()
                                && each.spec().setting().network().equals(resource.id()))
                        .map(each -> new Attachment(
                                each.id(), each.name(), each.spec().setting().address()))
                        .toList());
    }

    /** An instance in the network. */
    public record Attachment(String id, String name, String address) {}
}
