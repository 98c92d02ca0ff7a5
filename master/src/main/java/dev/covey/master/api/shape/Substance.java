package dev.covey.master.api.shape;

import dev.covey.model.InstanceSpec;
import dev.covey.model.NoStatus;
import dev.covey.model.Resource;
import dev.covey.model.Setting;
import dev.covey.model.Spec;
import dev.covey.model.Type;
import dev.covey.runtime.resource.Resources;
import tools.jackson.databind.node.ObjectNode;

/** What instances are made of, and where they are, in words. A cloud has its own words. */
record Substance(Resources resources) {

    void write(ObjectNode shape, InstanceSpec instance) {
        shape.put("image", instance.image());
        shape.put("imageName", image(instance));
        shape.put("flavor", instance.flavor());
        shape.put("flavorName", word(Type.FLAVOR, instance, instance.flavor()));
    }

    /** What it is given beside its image; of a network and a keypair the names. */
    void given(ObjectNode shape, InstanceSpec instance) {
        Setting setting = instance.setting();
        shape.put("backendNetwork", word(Type.NETWORK, instance, setting.network()));
        shape.put("keypair", word(Type.KEYPAIR, instance, setting.keypair()));
        shape.put("userData", setting.userData().isPresent());
        Shapes.texts(shape, "capabilities", setting.privileges().capabilities());
        shape.put("maxProcesses", setting.privileges().maxProcesses());
    }

    String image(InstanceSpec instance) {
        return word(Type.IMAGE, instance, instance.image());
    }

    private <S extends Spec> String word(
            Type<S, NoStatus> type, InstanceSpec instance, String said) {
        return said.isEmpty() || instance.isAbroad()
                ? said
                : resources.get(type, said).map(Resource::name).orElse("");
    }

    /**
     * The name of a worker or a cloud.
     *
     * @param id of either; empty for neither
     */
    String place(String id) {
        if (id.isEmpty()) {
            return "";
        }
        return resources
                .get(Type.NODE, id)
                .map(Resource::name)
                .or(() -> resources.get(Type.CLOUD, id).map(Resource::name))
                .orElse("");
    }
}
