package dev.covey.master.elastic.settings;

import dev.covey.master.guests.groups.ElasticWorkerSetup;
import dev.covey.master.guests.images.ImageChecks;
import dev.covey.master.guests.instances.HostFolderRules;
import dev.covey.master.guests.instances.InstanceSettings;
import dev.covey.master.guests.instances.LaunchInput;
import dev.covey.master.guests.instances.VolumeAttachments;
import dev.covey.master.guests.scheduler.InstanceShape;
import dev.covey.master.guests.secrets.SealedEnvironment;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.model.FieldChecks;
import dev.covey.model.FlattenedFields;
import dev.covey.model.NoStatus;
import dev.covey.model.Resource;
import dev.covey.model.SealedSecret;
import dev.covey.model.Setting;
import dev.covey.model.ValueFormat;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.elastic.CloudSpec;
import dev.covey.model.elastic.ElasticKinds;
import dev.covey.model.elastic.ElasticSpec;
import dev.covey.model.elastic.WorkloadShape;
import dev.covey.model.guests.CloudServerSpec;
import dev.covey.model.guests.ContainerPrivileges;
import dev.covey.model.guests.FlavorSpec;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.HealthCommand;
import dev.covey.model.guests.InstanceClass;
import dev.covey.model.guests.InstanceOptions;
import dev.covey.model.guests.InstanceSpec;
import dev.covey.model.guests.InstanceStatus;
import dev.covey.model.guests.LaunchSettings;
import dev.covey.model.guests.PublishedPort;
import dev.covey.model.guests.WorkerInstanceSpec;
import dev.covey.model.guests.storage.FileMount;
import dev.covey.model.guests.storage.HostFolder;
import dev.covey.model.guests.storage.ImageSpec;
import dev.covey.runtime.resource.Resources;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The settings from which the instances of an elastic cluster are made.
 *
 * @param cloud Name or id of the cloud to run in; empty for the cluster's own workers.
 * @param image The image of each instance, by name or id, or as a reference to a registry such as nginx:stable.
 * @param flavor A named size of each instance; empty for none. The processors, memory and disk override parts of it.
 * @param cpuMillis The processor limit of each instance. Without a flavor a container has none, as with 0.
 * @param memoryBytes The memory limit of each instance. Without a flavor a container has none, as with 0.
 * @param memoryReservationBytes The memory that a worker keeps for each container; 0 for its limit, or else 64 MiB.
 * @param diskBytes What each instance may write. Without a flavor there is no limit.
 * @param zone Only workers of this zone run the instances; empty for any zone.
 * @param shutdownSeconds How long a drained instance has between SIGTERM and SIGKILL.
 * @param volumes The volumes to mount. They make a service stateful.
 * @param hostPorts Ports that the instance publishes on its worker, without a load balancer, such as UDP ports. They
 *     make a service stateful.
 * @param hostFolders Folders of a worker to mount, which an administrator has allowed there. They make a service
 *     stateful, and keep it on that worker. Covey neither backs them up nor replicates them.
 * @param stateful Whether it has one instance that stays on its worker and is updated in place, keeping its volumes.
 *     Each VOLUME of its image gets one. A new service of one instance is stateful by default if its image has a
 *     VOLUME.
 * @param together Affinity group: its instances share a worker.
 * @param protect Whether its volumes are replicated to another worker, where it starts if its own worker is lost. Like
 *     any singleton, it stops while its worker reaches no master.
 * @param restartPolicy Whether an instance starts again after each exit (always), only after a failure (onFailure), or
 *     not (never).
 * @param files Archives that are mounted read-only, or that fill the new volume at their path.
 */
public record InstanceTemplate(
        @Setting(byDefault = "\"\"", option = Setting.NO_OPTION)
        String cloud,

        @Setting(option = Setting.NO_OPTION) String image,
        @Setting(byDefault = "\"\"", label = "FLAVOR") String flavor,

        @Setting(writeOnly = true, option = "--cpu", format = ValueFormat.CORES)
        Optional<Integer> cpuMillis,

        @Setting(writeOnly = true, option = "--memory", format = ValueFormat.CAPACITY)
        Optional<Long> memoryBytes,

        @Setting(writeOnly = true, option = "--disk", format = ValueFormat.CAPACITY)
        Optional<Long> diskBytes,

        @Setting(writeOnly = true, option = "--memory-reservation", format = ValueFormat.CAPACITY)
        Optional<Long> memoryReservationBytes,

        @FlattenedFields LaunchInput launch,
        @Setting(byDefault = "\"\"", label = "ZONE") String zone,

        @Setting(byDefault = "" + SHUTDOWN_SECONDS, option = "--shutdown-timeout", label = "SECONDS")
        int shutdownSeconds,

        @Setting(byDefault = "[]", option = Setting.NO_OPTION)
        List<InstanceSettings.MountRequest> volumes,

        @Setting(byDefault = "[]", option = Setting.NO_OPTION)
        List<PublishedPort> hostPorts,

        @Setting(byDefault = "[]", option = "--host-folder", label = "SOURCE:PATH[:ro]", itemsHaveCommas = true)
        List<String> hostFolders,

        @Setting(byDefault = "false") boolean stateful,
        @Setting(byDefault = "\"\"", label = "WORD") String together,
        @Setting(byDefault = "false") boolean protect,

        @Setting(byDefault = "\"always\"", option = "--restart", label = "always|onFailure|never")
        InstanceOptions.RestartPolicy restartPolicy,

        @Setting(byDefault = "[]", option = Setting.NO_OPTION)
        List<FileMount> files,

        @FlattenedFields HealthCommand health) {
    /** The default time between SIGTERM and SIGKILL, as in Docker. */
    static final int SHUTDOWN_SECONDS = 10;

    public InstanceTemplate {
        stateful |= !volumes.isEmpty() || !hostPorts.isEmpty() || !hostFolders.isEmpty() || protect;
        FieldChecks.require(
                hostFolders.isEmpty() || !protect,
                "protect",
                "cannot be set with host folders, which no other worker has.");
        FieldChecks.require(
                stateful || together.isEmpty(),
                "together",
                "can be set only for a stateful service, or a job with volumes.");
    }

    /** Refuses what only the containers of an application can have. */
    void requireNoContainerSettings(String reason) {
        launch.process().requireDefault(reason);
        FieldChecks.require(hostPorts.isEmpty(), "hostPorts", reason);
        FieldChecks.require(hostFolders.isEmpty(), "hostFolders", reason);
        FieldChecks.require(files.isEmpty(), "files", reason);
        FieldChecks.require(restartPolicy == InstanceOptions.RestartPolicy.ALWAYS, "restartPolicy", reason);
        FieldChecks.require(!stateful, volumes.isEmpty() ? "stateful" : "volumes", reason);
        FieldChecks.require(health.equals(HealthCommand.DEFAULT), "healthCommand", reason);
    }

    /** Returns the template of an existing cluster. */
    public static InstanceTemplate of(ElasticSpec spec) {
        InstanceSpec member = spec.member();
        LaunchInput launch = LaunchInput.of(member);
        InstanceOptions options =
                member.onWorker().map(WorkerInstanceSpec::options).orElse(InstanceOptions.DEFAULT);
        return new InstanceTemplate(
                member.setting().cloud(),
                member.image(),
                member.flavor(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                spec.shape() instanceof WorkloadShape.VpnWorkers ? launch.withCommand(List.of()) : launch,
                member.onWorker().map(each -> each.placement().zone()).orElse(""),
                member.onWorker().map(each -> each.options().shutdownSeconds()).orElse(SHUTDOWN_SECONDS),
                member.onWorker().stream()
                        .flatMap(each -> each.options().volumes().stream())
                        .filter(mount -> !mount.automatic())
                        .map(mount -> new InstanceSettings.MountRequest(
                                mount.volume(), Optional.of(mount.path()), Optional.of(mount.readOnly())))
                        .toList(),
                spec.hostPorts(),
                options.hostFolders(),
                spec.shape().keepsData(),
                member.onWorker().map(each -> each.placement().together()).orElse(""),
                options.protect(),
                options.restart(),
                options.files(),
                member.setting().health());
    }

    /** Returns the specification of a container. Its secret values are sealed for the cluster's row. */
    InstanceSpec onWorkers(
            Optional<InstanceSpec> before, boolean servesVpn, Resources resources, String row, StoreSealer seals) {
        var environment = before.flatMap(InstanceSpec::onWorker)
                .map(WorkerInstanceSpec::environment)
                .orElse(Map.of());
        String imageId = ImageChecks.requireComplete(resources, image).id();
        Optional<Resource<FlavorSpec, NoStatus>> named = Optional.of(flavor)
                .filter(name -> !name.isEmpty())
                .map(name -> resources.find(GuestKinds.FLAVOR, name));
        boolean machine =
                resources.require(GuestKinds.IMAGE, imageId).spec().layout().isMachine();
        FlavorSpec base = named.map(Resource::spec)
                .or(() -> before.flatMap(InstanceSpec::onWorker).map(old -> InstanceShape.size(resources, old)))
                .orElse(machine ? InstanceShape.SMALL : InstanceShape.usualContainerSize(resources));
        FlavorSpec size = base.overridden(cpuMillis, memoryBytes, diskBytes, memoryReservationBytes);
        String flavorId = named.filter(_ -> size.equals(base)).map(Resource::id).orElse("");
        var template = new WorkerInstanceSpec(
                imageId,
                flavorId,
                true,
                servesVpn ? ElasticWorkerSetup.COMMAND : launch.command(),
                SealedEnvironment.changed(environment, launch.environment(), row, seals),
                List.of(),
                new InstanceSpec.Placement(worker(before, resources, row), zone, "", together),
                protect ? InstanceClass.SINGLETON : stateful ? InstanceClass.KEEP : InstanceClass.REPLICA,
                Optional.empty(),
                launch.onWorker(before.map(InstanceSpec::setting).orElse(LaunchSettings.NONE), resources, row, seals)
                        .withHealth(health),
                InstanceOptions.DEFAULT
                        .withShutdownSeconds(shutdownSeconds)
                        .withHostPorts(hostPorts)
                        .withHostFolders(hostFolders)
                        .withProtect(protect)
                        .withRestart(restartPolicy)
                        .withFiles(files)
                        .withSize(Optional.of(size).filter(_ -> flavorId.isEmpty())));
        if (machine) {
            InstanceShape.checkForMachine(size);
            requireNoContainerSettings("cannot be set for virtual machines.");
        }
        for (InstanceSettings.MountRequest mount : volumes) {
            template = VolumeAttachments.mountingInTemplate(resources, template, mount);
        }
        for (FileMount archive : files) {
            FieldChecks.require(
                    ImageChecks.requireComplete(resources, archive.image())
                                            .spec()
                                            .layout()
                                    == ImageSpec.Layout.ROOT
                            && resources.exists(GuestKinds.IMAGE, archive.image()),
                    "files",
                    "must name the ids of images that are tar archives.");
        }
        return template;
    }

    /** Returns the id of the worker that the instances are pinned to; empty for none. */
    private String worker(Optional<InstanceSpec> before, Resources resources, String row) {
        if (hostFolders.isEmpty()) {
            return workerWithAddress(resources);
        }
        Stream<String> pinned = before
                .flatMap(InstanceSpec::onWorker)
                .map(old -> old.placement().node())
                .stream();
        Stream<String> running = resources.stream(GuestKinds.WORKER_INSTANCE)
                .filter(each -> each.spec().updatesInPlace()
                        && each.spec().sealedFor(each.key()).equals(row))
                .flatMap(each -> each.status().map(InstanceStatus::node).stream());
        String present = Stream.of(Stream.of(workerWithAddress(resources)), running, pinned)
                .flatMap(nodes -> nodes)
                .filter(node -> !node.isEmpty())
                .findFirst()
                .orElse("");
        return new HostFolderRules(
                        resources, hostFolders.stream().map(HostFolder::parse).toList())
                .worker(present);
    }

    /** Returns the id of the worker that has the address of a host port; empty if any worker will do. */
    private String workerWithAddress(Resources resources) {
        return hostPorts.stream()
                .filter(port -> !port.address().isEmpty() && !port.isOnLoopback())
                .flatMap(port -> resources.stream(CoreKinds.NODE)
                        .filter(node -> List.of(
                                        node.spec().address(), node.spec().publicAddress())
                                .contains(port.address())))
                .map(Resource::id)
                .findFirst()
                .orElse("");
    }

    /** Returns the specification of a cloud server. The image, flavor, network and keypair are the cloud's own. */
    InstanceSpec inCloud(Optional<SealedSecret> userData, LaunchSettings.CpuReporting reporting, Resources resources) {
        Resource<CloudSpec, NoStatus> where = resources.find(ElasticKinds.CLOUD, cloud);
        String useUserData = "cannot be set in a cloud. Use user data instead.";
        FieldChecks.require(launch.command().isEmpty(), "command", useUserData);
        FieldChecks.require(
                launch.environment().values().stream().noneMatch(Optional::isPresent), "environment", useUserData);
        FieldChecks.require(launch.secrets().values().stream().noneMatch(Optional::isPresent), "secrets", useUserData);
        String notInCloud = "cannot be set in a cloud.";
        FieldChecks.require(!flavor.isEmpty(), "flavor", "is required in a cloud.");
        FieldChecks.require(cpuMillis.isEmpty(), "cpuMillis", notInCloud);
        FieldChecks.require(memoryBytes.isEmpty(), "memoryBytes", notInCloud);
        FieldChecks.require(diskBytes.isEmpty(), "diskBytes", notInCloud);
        FieldChecks.require(memoryReservationBytes.isEmpty(), "memoryReservationBytes", notInCloud);
        FieldChecks.require(zone.isEmpty(), "zone", notInCloud);
        FieldChecks.require(shutdownSeconds == SHUTDOWN_SECONDS, "shutdownSeconds", notInCloud);
        FieldChecks.require(launch.privileges().capabilities().isEmpty(), "capabilities", notInCloud);
        FieldChecks.require(launch.privileges().droppedCapabilities().isEmpty(), "droppedCapabilities", notInCloud);
        FieldChecks.require(launch.privileges().equals(ContainerPrivileges.DEFAULT), "maxProcesses", notInCloud);
        String network = launch.backendNetwork().isEmpty() ? where.spec().network() : launch.backendNetwork();
        return new CloudServerSpec(
                image,
                flavor,
                new LaunchSettings(
                        where.id(), network, "", launch.keypair(), userData, ContainerPrivileges.DEFAULT, reporting));
    }
}
