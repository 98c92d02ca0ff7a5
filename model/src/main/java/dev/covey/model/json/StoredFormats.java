package dev.covey.model.json;

import dev.covey.model.ClusterSpec;
import dev.covey.model.ElasticSpec;
import dev.covey.model.InstanceSpec;
import dev.covey.model.NodeSpec;
import java.util.function.Function;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.module.SimpleModule;

/**
 * Maps types to their stored form where the two differ. The stored form must not change, because masters of the
 * previous version read the same rows during an upgrade.
 */
final class StoredFormats {

    private StoredFormats() {}

    static SimpleModule module() {
        SimpleModule module = new SimpleModule("stored-formats");
        register(module, ClusterSpec.class, StoredCluster.class, StoredCluster::of, StoredCluster::toSpec);
        register(
                module,
                ElasticSpec.Bastion.class,
                StoredCluster.StoredBastion.class,
                StoredCluster.StoredBastion::of,
                StoredCluster.StoredBastion::toSpec);
        register(module, InstanceSpec.class, StoredInstance.class, StoredInstance::of, StoredInstance::toSpec);
        module.setMixInAnnotation(NodeSpec.class, StoredLink.NodeMixIn.class);
        return module;
    }

    private static <T, S> void register(
            SimpleModule module, Class<T> type, Class<S> stored, Function<T, S> encode, Function<S, T> decode) {
        module.addSerializer(type, new ValueSerializer<T>() {
            @Override
            public void serialize(T value, JsonGenerator out, SerializationContext context) {
                context.writeValue(out, encode.apply(value));
            }
        });
        module.addDeserializer(type, new ValueDeserializer<T>() {
            @Override
            public T deserialize(JsonParser in, DeserializationContext context) {
                return decode.apply(context.readValue(in, stored));
            }
        });
    }
}
