package dev.covey.master.elastic.projects;

import dev.covey.master.elastic.settings.ElasticSettings;
import dev.covey.master.elastic.settings.NodePortAllocator;
import dev.covey.master.elastic.settings.RolloutOverride;
import dev.covey.master.guests.instances.AutomaticMounts;
import dev.covey.master.guests.scheduler.InstanceShape;
import dev.covey.master.guests.secrets.SecretKind;
import dev.covey.master.platform.command.LabelPatch;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.master.platform.kinds.SettingField;
import dev.covey.master.platform.kinds.WriteRequest;
import dev.covey.master.platform.version.FeatureLevel;
import dev.covey.model.FieldChecks;
import dev.covey.model.Resource;
import dev.covey.model.elastic.ElasticSpec;
import dev.covey.model.elastic.ProjectDefinition.FileDefinition;
import dev.covey.model.elastic.ProjectDefinition.MountDefinition;
import dev.covey.model.elastic.ProjectDefinition.ServiceDefinition;
import dev.covey.model.elastic.ProjectSpec.OwnedVolume;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.PublishedPort;
import dev.covey.model.guests.SecretBinding;
import dev.covey.model.guests.WorkerInstanceSpec;
import dev.covey.model.json.Json;
import dev.covey.runtime.resource.Resources;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** Builds the request that gives one service or job of a project all settings of its definition. Used once. */
record ServiceRequest(ProjectTarget target, ServiceDefinition service, ChangeSequence changes, StoreSealer seals) {

    /** The fields that a definition cannot have among a service's settings. */
    static final List<String> SET_BY_PROJECT =
            List.of("image", "volumes", "files", "backendNetwork", "cloud", "vpnRoute");

    /** The setting with the names that Docker gives a service's networks. */
    static final String NETWORK_NAMES = "networkNames";

    /** The settings that are no fields of {@link ElasticSettings}. */
    private static final List<String> SEPARATE = List.of("labels", "login");

    /**
     * Returns the fields for a new service, or the merge patch for one that exists. It creates the secrets of its
     * files.
     */
    ObjectNode fields(Optional<ElasticSpec> before) {
        SET_BY_PROJECT.forEach(field -> FieldChecks.require(
                !service.settings().has(field), field, "cannot be among the settings of a project's service."));
        ElasticSettings.PATCHER.rejectUnknownFields(service.settings(), SEPARATE);
        Resources resources = changes.resources();
        ObjectNode fields =
                FieldTypes.convert(service.settings(), ElasticSettings.class).without(SEPARATE);
        fields.put("image", target.images().get(service.name()))
                .put("backendNetwork", target.owned(resources).network());
        if (!FeatureLevel.isKnownToReach(resources.view(), 3)) {
            fields.remove(List.of(NETWORK_NAMES, "extraHosts", "extraGroups"));
        }
        addVolumes(fields);
        addFiles(fields, before);
        choosePorts(fields, before);
        List<ServiceDefinition> sharers = ProjectDefinitions.sharers(target.definition(), service);
        if (sharers.size() > 1 && !fields.has("together")) {
            // Services fail over only with those that share their volumes.
            String first = sharers.stream()
                    .map(ServiceDefinition::name)
                    .sorted()
                    .findFirst()
                    .orElseThrow();
            boolean protects = sharers.stream()
                    .anyMatch(each -> each.settings().path("protect").asBoolean(false));
            fields.put("together", protects ? target.name() + "/" + first : target.name());
        }

        String place = AutomaticMounts.ownerIn(target.id(), service.name());
        if (fields.path("maxSize").asInt(1) == 1
                && !ProjectDefinitions.isJob(service)
                && AutomaticMounts.declared(resources, place::equals).findAny().isPresent()) {
            fields.putIfAbsent("stateful", JsonNodeFactory.instance.booleanNode(true));
        }
        before.ifPresent(old -> resetOthers(fields, old));
        return fields;
    }

    LabelPatch labels() {
        Map<String, Optional<String>> labels = new HashMap<>();
        target.previous()
                .flatMap(old -> old.service(service.name()))
                .ifPresent(old -> old.settings()
                        .path("labels")
                        .propertyNames()
                        .forEach(key -> labels.put(key, Optional.empty())));
        service.settings()
                .path("labels")
                .forEachEntry((key, value) -> labels.put(key, Optional.of(value.asString(""))));
        return new LabelPatch(labels);
    }

    private void addVolumes(ObjectNode fields) {
        Resources resources = changes.resources();
        for (MountDefinition mount : service.volumes()) {
            fields.withArrayProperty("volumes")
                    .addObject()
                    .put("volume", target.volumeId(resources, mount.volume()))
                    .put("path", mount.path())
                    .put("readOnly", mount.readOnly());
            Optional.ofNullable(target.owned(resources).volumes().get(mount.volume()))
                    .map(OwnedVolume::seed)
                    .filter(seed -> !target.definition().volume(mount.volume()).external()
                            && resources.exists(GuestKinds.IMAGE, seed))
                    .ifPresent(seed -> fields.withArrayProperty("files")
                            .addObject()
                            .put("path", mount.path())
                            .put("image", seed));
        }
    }

    private void addFiles(ObjectNode fields, Optional<ElasticSpec> before) {
        FieldChecks.require(
                !fields.hasNonNull("secrets") || fields.get("secrets").isObject(), "secrets", "must be an object.");
        for (FileDefinition file : service.files()) {
            if (file.archive().isEmpty()) {
                fields.withObjectProperty("secrets")
                        .put(file.path(), file.secret().isEmpty() ? secretOf(file, before) : file.secret());
            } else {
                fields.withArrayProperty("files")
                        .addObject()
                        .put("path", file.path())
                        .put(
                                "image",
                                target.upload(changes.resources(), file.archive())
                                        .id())
                        .put("entry", file.entry());
            }
        }
    }

    /** A secret of a project never changes, so that a version keeps its files. Other content gets another secret. */
    private String secretOf(FileDefinition file, Optional<ElasticSpec> before) {
        List<String> owned = target.owned(changes.resources()).secrets();
        Stream<String> mounted = before.stream()
                .flatMap(old -> old.member().setting().secrets().stream())
                .filter(binding -> binding.target().equals(file.path()))
                .map(SecretBinding::secret)
                .filter(owned::contains);
        String name = target.name() + "/" + file.source();
        return Stream.concat(
                        mounted,
                        owned.stream()
                                .filter(id -> changes.resources()
                                        .get(GuestKinds.SECRET, id)
                                        .filter(secret -> secret.name().startsWith(name))
                                        .isPresent()))
                .flatMap(id -> changes.resources().get(GuestKinds.SECRET, id).stream())
                .filter(secret -> seals.open(
                                secret.key().specRow(), secret.spec().value())
                        .equals(file.text()))
                .map(Resource::id)
                .findFirst()
                .orElseGet(() -> {
                    ObjectNode request = Json.object()
                            .put("name", changes.freeName(GuestKinds.SECRET, name))
                            .put("value", file.text());
                    String id = changes.add(
                            new SecretKind(seals, List.of()).declare().command("create", WriteRequest.of("", request)));
                    changes.updateProject(
                            target.id(),
                            project -> project.withSecrets(Stream.concat(project.secrets().stream(), Stream.of(id))
                                    .toList()));
                    return id;
                });
    }

    /** A port that Covey has chosen stays the same in later versions. */
    private void choosePorts(ObjectNode fields, Optional<ElasticSpec> before) {
        NodePortAllocator free = new NodePortAllocator(changes.resources());
        String seed = target.name() + " " + service.name();
        Optional<ObjectNode> asked =
                target.previous().flatMap(old -> old.service(service.name())).map(ServiceDefinition::settings);
        if (fields.path("port").asInt(-1) == 0 && fields.path("instancePort").asInt(0) != 0) {
            fields.put(
                    "port",
                    before.map(old -> old.listener().port())
                            .filter(port -> port != 0
                                    && asked.filter(old -> old.path("port").asInt(0) != 0)
                                            .isEmpty())
                            .orElseGet(() -> free.next(seed)));
        }
        for (JsonNode port : fields.path("hostPorts")) {
            if (port instanceof ObjectNode open && port.path("outside").asInt(-1) == 0) {
                open.put(
                        "outside",
                        before.stream()
                                .flatMap(old -> old.hostPorts().stream())
                                .filter(old ->
                                        old.inside() == port.path("inside").asInt(0)
                                                && NodePortAllocator.isInRange(old.outside()))
                                .filter(old -> fields.path("hostPorts")
                                        .valueStream()
                                        .noneMatch(
                                                other -> other.path("outside").asInt(0) == old.outside()))
                                .map(PublishedPort::outside)
                                .findFirst()
                                .orElseGet(() -> free.next(seed)));
            }
        }
    }

    /** Turns the fields into a merge patch that gives every other setting its default. */
    private void resetOthers(ObjectNode fields, ElasticSpec old) {
        WorkerInstanceSpec member = old.member().onWorker().orElseThrow();
        boolean alone = fields.path("maxSize").asInt(1) == 1 && !ProjectDefinitions.isJob(service);
        boolean declares = changes.resources()
                .require(GuestKinds.IMAGE, fields.path("image").asString(""))
                .spec()
                .declares()
                .volumes();
        // A service that has kept data goes on doing so for as long as it has one instance.
        if (alone
                && (old.shape().keepsData()
                        || (declares
                                && !member.image().equals(fields.path("image").asString(""))))) {
            fields.putIfAbsent("stateful", JsonNodeFactory.instance.booleanNode(true));
        }
        if (fields.path("flavor").asString("").isEmpty()) {
            Json.tree(InstanceShape.usualContainerSize(changes.resources())).forEachEntry(fields::putIfAbsent);
        }
        fields.putIfAbsent("userData", JsonNodeFactory.instance.stringNode(""));
        member.environment()
                .keySet()
                .forEach(name -> fields.withObjectProperty("environment")
                        .putIfAbsent(name, JsonNodeFactory.instance.nullNode()));
        member.setting()
                .secrets()
                .forEach(secret -> fields.withObjectProperty("secrets")
                        .putIfAbsent(secret.target(), JsonNodeFactory.instance.nullNode()));
        for (SettingField field : SettingField.of(ElasticSettings.class)) {
            if (fields.get(field.name()) instanceof ObjectNode given) {
                field.nested().forEach(inner -> given.putIfAbsent(inner.name(), inner.byDefault()));
            } else if (!field.byDefault().isMissingNode()) {
                fields.putIfAbsent(field.name(), JsonNodeFactory.instance.nullNode());
            }
        }
        fields.putObject(RolloutOverride.FIELD).put("mode", "rolling");
    }
}
