package dev.covey.master.elastic.projects;

import dev.covey.master.elastic.projects.ProjectPlanView.ChangeAction;
import dev.covey.master.elastic.projects.ProjectPlanView.ProjectChange;
import dev.covey.master.elastic.settings.ElasticSettings;
import dev.covey.master.guests.scheduler.InstanceShape;
import dev.covey.master.platform.api.PlanView;
import dev.covey.master.platform.kinds.SettingField;
import dev.covey.model.NoStatus;
import dev.covey.model.Resource;
import dev.covey.model.ResourceSpec;
import dev.covey.model.ResourceStatus;
import dev.covey.model.Type;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.elastic.DomainSpec;
import dev.covey.model.elastic.ElasticKinds;
import dev.covey.model.elastic.ElasticSpec;
import dev.covey.model.elastic.ProjectSpec;
import dev.covey.model.elastic.ProjectSpec.OwnedVolume;
import dev.covey.model.elastic.RolloutPolicy;
import dev.covey.model.guests.FlavorSpec;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.WorkerInstanceSpec;
import dev.covey.model.guests.storage.VolumeSpec;
import dev.covey.model.json.Json;
import dev.covey.model.units.ByteSizes;
import dev.covey.runtime.resource.Resources;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Compares the parts of a project before and after a deploy.
 *
 * @param was what the project owned before
 */
record ProjectDiff(ProjectTarget target, Resources before, ProjectSpec was, Resources after) {

    private static final String HIDDEN = "(hidden)";

    List<ProjectChange> changes() {
        ProjectSpec next = target.owned(after);
        Stream<String> served = before.list(ElasticKinds.DOMAIN).stream()
                .filter(domain -> was.services().containsValue(domain.spec().cluster()))
                .map(Resource::id);
        return Stream.of(
                        compare(
                                GuestKinds.VOLUME,
                                Stream.of(was, next)
                                        .flatMap(each -> each.volumes().values().stream())
                                        .map(OwnedVolume::id),
                                (volume, _) -> describe(volume.spec())),
                        compare(
                                ElasticKinds.ELASTIC_CLUSTER,
                                Stream.of(next, was).flatMap(each -> each.services().values().stream()),
                                (service, resources) -> describe(service.spec().definition(), resources)),
                        compare(
                                ElasticKinds.DOMAIN,
                                Stream.concat(served, next.domains().stream()),
                                ProjectDiff::describe))
                .flatMap(changes -> changes)
                .filter(change -> change.action() != ChangeAction.UNCHANGED
                        || change.kind().matches("service|job"))
                .toList();
    }

    private <S extends ResourceSpec, T extends ResourceStatus> Stream<ProjectChange> compare(
            Type<S, T> type, Stream<String> ids, BiFunction<Resource<S, T>, Resources, ObjectNode> describe) {
        return ids.distinct().flatMap(id -> {
            Optional<Resource<S, T>> old = before.get(type, id);
            Optional<Resource<S, T>> next = after.get(type, id);
            List<PlanView.FieldChange> fields = next.isEmpty()
                    ? List.of()
                    : PlanView.compare(
                                    old.map(each -> describe.apply(each, before))
                                            .orElseGet(Json::object),
                                    describe.apply(next.get(), after))
                            .stream()
                            .map(ProjectDiff::hidden)
                            .toList();
            ChangeAction action = old.isEmpty()
                    ? ChangeAction.CREATE
                    : next.isEmpty()
                            ? ChangeAction.DELETE
                            : fields.isEmpty() ? ChangeAction.UNCHANGED : ChangeAction.UPDATE;
            return next.or(() -> old).stream().map(each -> new ProjectChange(action, each.noun(), each.name(), fields));
        });
    }

    private static PlanView.FieldChange hidden(PlanView.FieldChange change) {
        UnaryOperator<String> hide = json -> json.equals("null") ? json : HIDDEN;
        return change.field().matches("environment\\..*|userData|certificate")
                ? new PlanView.FieldChange(change.field(), hide.apply(change.from()), hide.apply(change.to()))
                : change;
    }

    private static ObjectNode describe(VolumeSpec volume) {
        ObjectNode fields = Json.object()
                .put("size", volume.fixedBytes().map(ProjectDiff::size).orElse("auto"));
        volume.replication()
                .ifPresent(replication -> fields.put("replicateEverySeconds", replication.intervalSeconds()));
        return fields;
    }

    private static ObjectNode describe(Resource<DomainSpec, NoStatus> domain, Resources resources) {
        DomainSpec spec = domain.spec();
        ObjectNode fields = Json.object().put("service", name(resources, CoreKinds.CLUSTER, spec.cluster()));
        spec.redirectTo().ifPresent(host -> fields.put("redirectTo", host));
        spec.certificate()
                .filter(_ -> spec.acme().isEmpty())
                .ifPresent(certificate -> fields.put("certificate", certificate.chain()));
        return spec.allowHttp() ? fields.put("allowHttp", true) : fields;
    }

    /** Leaves out what has its default, and the names that every Compose file gives its networks. */
    private static ObjectNode describe(ElasticSpec spec, Resources resources) {
        WorkerInstanceSpec member = spec.member().onWorker().orElseThrow();
        ObjectNode all = Json.tree(ElasticSettings.of(spec));
        ObjectNode usual = Json.tree(
                ElasticSettings.of(new ElasticSpec(member, 1, spec.scale(), spec.listener(), RolloutPolicy.LAZY)));
        ObjectNode fields = Json.object().put("image", name(resources, GuestKinds.IMAGE, member.image()));
        FlavorSpec size = InstanceShape.size(resources, member);
        if (size.memoryBytes() > 0) {
            fields.put("memory", size(size.memoryBytes()));
        }
        if (size.memoryReservationBytes() > 0) {
            fields.put("memory reservation", size(size.memoryReservationBytes()));
        }
        if (size.cpuMillis() > 0) {
            fields.put("processors", size.cpuMillis() / 1000.0);
        }
        if (size.diskBytes() > 0) {
            fields.put("disk", size(size.diskBytes()));
        }
        for (SettingField field : SettingField.of(ElasticSettings.class)) {
            JsonNode value = all.path(field.name());
            boolean resolved = field.name().matches("rollout|(startup|unhealthy)TimeoutSeconds");
            boolean isDefault =
                    Json.text(value).equals(Json.text(resolved ? usual.path(field.name()) : field.byDefault()));
            isDefault |= field.name().equals("maxSize")
                    && spec.scale().maxSize() == spec.scale().minSize();
            if (!isDefault
                    && !field.name().equals(ServiceRequest.NETWORK_NAMES)
                    && !field.byDefault().isMissingNode()
                    && !ServiceRequest.SET_BY_PROJECT.contains(field.name())) {
                fields.set(field.name(), value);
            }
        }
        member.environment().forEach((name, value) -> fields.put("environment." + name, value.box()));
        member.setting().userData().ifPresent(value -> fields.put("userData", value.box()));
        member.setting()
                .secrets()
                .forEach(secret ->
                        fields.put(secret.target(), "secret " + name(resources, GuestKinds.SECRET, secret.secret())));
        member.options()
                .files()
                .forEach(
                        files -> fields.put(files.path(), "files " + name(resources, GuestKinds.IMAGE, files.image())));
        member.options()
                .volumes()
                .forEach(mount -> fields.put(
                        mount.path(),
                        "volume " + name(resources, GuestKinds.VOLUME, mount.volume())
                                + (mount.readOnly() ? ", read-only" : "")));
        return fields;
    }

    /** A change must show, so this does not round. */
    private static String size(long bytes) {
        return bytes % (1L << 30) == 0 ? ByteSizes.binary(bytes).toString() : (bytes >> 20) + " MiB";
    }

    private static String name(Resources resources, Type<?, ?> type, String id) {
        return resources.get(type, id).map(Resource::name).orElse("");
    }
}
