package dev.covey.model.json;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.covey.model.NodeLink;
import java.util.List;
import java.util.Optional;
import tools.jackson.core.JsonGenerator;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.annotation.JsonSerialize;

/** The stored form of a node's link, which omits the addresses that the link lacks. */
record StoredLink(
        int number,
        String address,
        int priority,
        @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<String> local,
        @JsonInclude(JsonInclude.Include.NON_ABSENT) Optional<String> ipv6) {

    /** Applies this form to a node's row only; the API shows absent fields as null. */
    interface NodeMixIn {
        @JsonSerialize(contentUsing = Serializer.class)
        List<NodeLink> links();
    }

    static final class Serializer extends ValueSerializer<NodeLink> {
        @Override
        public void serialize(NodeLink link, JsonGenerator out, SerializationContext context) {
            context.writeValue(
                    out, new StoredLink(link.number(), link.address(), link.priority(), link.local(), link.ipv6()));
        }
    }
}
