package dev.covey.master.guests.instances;

import dev.covey.master.guests.secrets.SecretBindings;
import dev.covey.master.platform.api.AccessLevel;
import dev.covey.master.platform.api.ApiEndpoint;
import dev.covey.master.platform.api.CommandExecutor;
import dev.covey.master.platform.api.EndpointDoc;
import dev.covey.master.platform.api.ListHandler;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.master.platform.http.ResourceList;
import dev.covey.master.platform.kinds.ResourceKind;
import dev.covey.master.platform.kinds.ResourceSettings;
import dev.covey.master.platform.kinds.SettingsMapping;
import dev.covey.master.platform.kinds.SettingsWrite;
import dev.covey.model.FieldChecks;
import dev.covey.model.Kind;
import dev.covey.model.KindDescription.Column;
import dev.covey.model.KindDescription.Verb;
import dev.covey.model.elastic.ElasticKinds;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceClass;
import dev.covey.model.guests.InstanceSpec;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.model.guests.WorkerInstanceSpec;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.store.StoreView;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Stream;

/** Instances: containers and virtual machines. */
public final class InstanceKind {

    private InstanceKind() {}

    private record InstanceMapping(StoreSealer seals) implements SettingsMapping<InstanceSpec, InstanceSettings> {
        @Override
        public InstanceSettings read(InstanceSpec spec, Resources resources) {
            return InstanceSettings.of(spec);
        }

        @Override
        public InstanceSpec create(InstanceSettings settings, SettingsWrite write) {
            requireSingleton(settings, write);
            return new CreateInstance(settings, seals).spec(write);
        }

        @Override
        public InstanceSpec update(
                InstanceSpec old, InstanceSettings before, InstanceSettings after, SettingsWrite write) {
            requireSingleton(after, write);
            return new ChangeInstance(after, write, seals).spec(before);
        }

        private static void requireSingleton(InstanceSettings settings, SettingsWrite write) {
            FieldChecks.require(
                    !settings.protect() || !write.gives("class") || settings.instanceClass() == InstanceClass.SINGLETON,
                    "class",
                    "must be singleton for a protected instance.");
        }

        @Override
        public List<String> auditFacts(InstanceSpec spec, Resources resources) {
            Stream<String> image =
                    resources.get(GuestKinds.IMAGE, spec.image()).stream().map(found -> "image " + found.name());
            return Stream.concat(image, Stream.of("running " + spec.wantsToRun()))
                    .toList();
        }
    }

    /** Passes on what an instance or a template refers to. In a cloud, its fields hold the cloud's own names. */
    public static void references(BiConsumer<Kind, Function<InstanceSpec, String>> declare) {
        declare.accept(ElasticKinds.CLOUD, each -> each.setting().cloud());
        declare.accept(GuestKinds.IMAGE, each -> each.runsInCloud() ? "" : each.image());
        declare.accept(GuestKinds.FLAVOR, each -> each.runsInCloud() ? "" : each.flavor());
        declare.accept(
                GuestKinds.KEYPAIR,
                each -> each.runsInCloud() ? "" : each.setting().keypair());
        declare.accept(
                GuestKinds.NETWORK,
                each -> each.runsInCloud() ? "" : each.setting().network());
    }

    /** Returns the declaration. */
    public static ResourceKind<InstanceSpec, InstanceStatus> declare(StoreSealer seals) {
        var kind = ResourceKind.of(GuestKinds.INSTANCE, InstanceView.class, InstanceView::of)
                .writtenBy(AccessLevel.OPERATOR);
        references(kind::refersTo);
        kind.refersToAll(
                GuestKinds.IMAGE,
                (instance, _) -> instance.spec().onWorker().stream()
                        .flatMap(WorkerInstanceSpec::images)
                        .toList());
        kind.refersToAll(GuestKinds.SECRET, (instance, _) -> SecretBindings.ids(instance.spec()));
        return kind.settings(ResourceSettings.mapped(InstanceSettings.class, new InstanceMapping(seals)))
                .updateSummary("Changes an instance. status.applied lists what waits for a restart.")
                .write(
                        new Verb(
                                "delete",
                                "Moves an instance to the trash with its own data, and detaches its other volumes. A member of an elastic cluster is drained and deleted.",
                                "deleted",
                                "",
                                false),
                        write -> new DeleteInstance(write.target()))
                .write(
                        "failover",
                        "Starts a singleton whose worker is lost from replicas that Covey does not use by itself, such as old ones.",
                        write -> new AcceptFailover(write.target()))
                .write(
                        "recover",
                        "Chooses the worker on which a blocked instance continues after a restore of the cluster.",
                        RecoverInstance.RecoverInstanceRequest.class,
                        write -> new RecoverInstance(
                                write.target(), write.body(RecoverInstance.RecoverInstanceRequest.class)))
                .columns(
                        "Manages containers and virtual machines.",
                        Column.of("Type", "guest", "{vm:vm/container}"),
                        Column.of("State", "status.state"),
                        Column.of("Worker", "status.nodeName"),
                        Column.of("Image", "imageName"),
                        Column.of("Size", "flavorName").orElse("{guest:size}"),
                        Column.of("Address", "status.applied.addresses").orElse("{address}"),
                        Column.of("Ports", "ports", "[{address}:]{outside}:{inside}/{protocol}"),
                        Column.of("Last exit", "status.lastExit", "{reason}[ ({code})]"),
                        Column.of("Why", "status.why").orElse("After restart: {status.applied.afterRestart}"),
                        Column.of("Exited", "status.lastExit", "{at:date}[: {message}]")
                                .detail(),
                        Column.of("After restart", "status.applied.afterRestart")
                                .detail(),
                        Column.text("Resources", "{guest:size}[, {guest.diskBytes:capacity} disk]")
                                .detail(),
                        Column.of("Volumes", "guest.volumes", "{name}[ at {path}][ ({bytes:capacity})]")
                                .detail(),
                        Column.of("Bridges", "guest.machine.bridges").detail(),
                        Column.of("Interfaces", "guest.identity.cards", "{mac} {model}[ in {bridge}][, VLAN {vlan}]")
                                .detail(),
                        Column.of("Disk bus", "guest.machine.diskBus").detail(),
                        Column.of("UUID", "guest.identity.smbiosUuid").detail(),
                        Column.text("Command", "{command:words}").detail(),
                        Column.of("Environment", "environment").detail(),
                        Column.of("Secrets", "secrets").detail(),
                        Column.of("Network", "backendNetwork").detail(),
                        Column.of("Class", "class").detail(),
                        Column.of("If worker lost", "guest.protection.summary").detail(),
                        Column.of("Replicated", "guest.protection", "{replicatedAt:date}")
                                .detail(),
                        Column.of("Last backup", "guest.protection", "{lastBackupAt:date}")
                                .detail(),
                        Column.of("Restart", "guest.restartPolicy").detail(),
                        Column.of("Zone", "zone").detail(),
                        Column.of("Apart", "apart").detail(),
                        Column.of("Together", "together").detail());
    }

    /** Returns the endpoint that lists recent failures. */
    public static ApiEndpoint failures(CommandExecutor executor) {
        return ApiEndpoint.reads(
                ApiEndpoint.SELF + "/instance-failures",
                AccessLevel.VIEWER,
                EndpointDoc.lists(
                        "instances", "Lists instances that failed within a day, newest first.", InstanceFailure.class),
                call -> {
                    StoreView view = executor.reading(call).resources().view();
                    return ApiResponse.json(
                            new ResourceList<>(ListHandler.select(call, InstanceFailure.list(view)), view.revision()));
                });
    }
}
