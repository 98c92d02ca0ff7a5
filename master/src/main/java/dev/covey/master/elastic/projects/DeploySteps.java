package dev.covey.master.elastic.projects;

import dev.covey.master.elastic.balancers.SiteDirectory;
import dev.covey.master.elastic.clusters.ChangeElasticCluster;
import dev.covey.master.elastic.clusters.CreateElasticCluster;
import dev.covey.master.elastic.clusters.DeleteElasticCluster;
import dev.covey.master.elastic.domains.DomainEndpoints;
import dev.covey.master.elastic.domains.SiteRules;
import dev.covey.master.guests.groups.ElasticState;
import dev.covey.master.guests.instances.AutomaticMounts;
import dev.covey.master.guests.networks.NetworkKind;
import dev.covey.master.guests.placement.TrashedVolumes;
import dev.covey.master.guests.secrets.SecretBindings;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.master.platform.http.RequestBinder;
import dev.covey.master.platform.kinds.WriteRequest;
import dev.covey.master.platform.trash.TrashRows;
import dev.covey.model.Key;
import dev.covey.model.NoStatus;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.cluster.ClusterStatus;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.elastic.DomainSpec;
import dev.covey.model.elastic.ElasticClusterSpec;
import dev.covey.model.elastic.ElasticKinds;
import dev.covey.model.elastic.ElasticSpec;
import dev.covey.model.elastic.ProjectDefinition.DomainDefinition;
import dev.covey.model.elastic.ProjectDefinition.ServiceDefinition;
import dev.covey.model.elastic.ProjectSpec;
import dev.covey.model.elastic.ProjectSpec.OwnedVolume;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.json.Json;
import dev.covey.model.net.SiteAddress;
import dev.covey.runtime.resource.Resources;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.node.ObjectNode;

/**
 * The changes that make a project run a definition: {@link #prepare}, then {@link #write} for each service, and then
 * {@link #cleanUp}. Each is one transaction, and changes nothing if it is repeated.
 */
record DeploySteps(ProjectTarget target, StoreSealer seals) {

    /** Creates the network and the volumes. What runs does not notice that. */
    void prepare(ChangeSequence changes) {
        if (!changes.resources()
                .exists(GuestKinds.NETWORK, target.owned(changes.resources()).network())) {
            ObjectNode request = Json.object().put("name", changes.freeName(GuestKinds.NETWORK, target.name()));
            String network = changes.add(NetworkKind.declare().command("create", WriteRequest.of("", request)));
            changes.updateProject(target.id(), project -> project.withNetwork(network));
        }
        new ProjectVolumes(target, changes).prepare();
    }

    /**
     * Gives a service or a job its settings and its domains, and deletes the removed services whose volume or port it
     * takes. Its controller starts nothing on such a volume until the instance of the removed service is gone.
     *
     * @return the version that the service now rolls out
     */
    int write(ChangeSequence changes, ServiceDefinition service) {
        about("Service '%s'".formatted(service.name()), () -> {
            List<String> replaced = removed(changes.resources()).stream()
                    .filter(name -> target.existing(changes.resources(), name)
                            .filter(old -> new ServiceOrder(target, changes.resources()).succeeds(service, old))
                            .isPresent())
                    .toList();
            dropDomains(changes, service);
            target.existing(changes.resources(), service.name())
                    .ifPresentOrElse(old -> update(changes, service, old), () -> create(changes, service));
            String id = target.existing(changes.resources(), service.name())
                    .orElseThrow()
                    .id();
            service.domains().forEach(domain -> serve(changes, id, domain));
            replaced.forEach(name -> remove(changes, name));
        });
        return target.existing(changes.resources(), service.name())
                .orElseThrow()
                .spec()
                .definition()
                .version();
    }

    private void create(ChangeSequence changes, ServiceDefinition service) {
        ServiceRequest request = new ServiceRequest(target, service, changes, seals);
        String id = changes.context().ids().id();
        ObjectNode fields = request.fields(Optional.empty());
        String name = changes.freeName(CoreKinds.CLUSTER, target.name() + "-" + service.name());
        // Its place in the project leads to the volumes that an earlier service of this name has had.
        changes.updateProject(target.id(), project -> project.withService(service.name(), id));
        ProjectPorts ports = new ProjectPorts(target, changes);
        Optional<String> worker = ports.prepare(id, fields);
        changes.add(
                new CreateElasticCluster(id, CreateElasticCluster.BY_PROJECT, name, request.labels(), fields, seals));
        worker.ifPresent(node -> ports.place(id, node));
        String place = AutomaticMounts.ownerIn(target.id(), service.name());
        TrashRows.entriesWith(changes.resources(), CoreKinds.CLUSTER)
                .filter(entry -> entry.spec().place().equals(place)
                        && entry.spec().data().isEmpty())
                .toList()
                .forEach(entry -> changes.write(builder -> TrashRows.close(builder, entry)));
    }

    private void update(
            ChangeSequence changes, ServiceDefinition service, Resource<ElasticClusterSpec, ClusterStatus> old) {
        ElasticSpec before = old.spec().definition();
        ServiceRequest request = new ServiceRequest(target, service, changes, seals);
        ObjectNode fields = request.fields(Optional.of(before));
        Optional<Integer> repeats =
                target.repeats().map(version -> version.rollouts().getOrDefault(service.name(), before.version()));
        changes.add(new ChangeElasticCluster(
                        old.id(),
                        OptionalLong.empty(),
                        CreateElasticCluster.BY_PROJECT,
                        Optional.empty(),
                        fields,
                        request.labels(),
                        seals)
                .plan(changes.context(), repeats)
                .builder());
    }

    /**
     * A service without domains may lose its port now. Other services lose a domain only once the deploy has succeeded.
     */
    private void dropDomains(ChangeSequence changes, ServiceDefinition service) {
        if (service.domains().isEmpty()) {
            target.existing(changes.resources(), service.name())
                    .ifPresent(old -> deleteDomains(
                            changes, domain -> domain.spec().cluster().equals(old.id())));
        }
    }

    private void deleteDomains(ChangeSequence changes, Predicate<Resource<DomainSpec, NoStatus>> unwanted) {
        var domains = target.owned(changes.resources()).domains().stream()
                .flatMap(id -> changes.resources().get(ElasticKinds.DOMAIN, id).stream())
                .filter(unwanted)
                .toList();
        new SiteDirectory(changes.resources()).checkRemoval(domains);
        domains.forEach(domain -> changes.add(changes.context().newTransaction().delete(domain)));
    }

    /**
     * A domain that moves within the project keeps its certificate. One that was added by hand becomes the project's
     * only when the deploy has succeeded, so that a rollback leaves it.
     */
    private void serve(ChangeSequence changes, String service, DomainDefinition domain) {
        Class<DomainEndpoints.AddDomainRequest> type = DomainEndpoints.AddDomainRequest.class;
        var request =
                RequestBinder.read(FieldTypes.convert(domain.settings(), type).put("name", domain.name()), type);
        ProjectSpec owned = target.owned(changes.resources());
        var existing = changes.resources()
                .named(ElasticKinds.DOMAIN, SiteAddress.parse(domain.name()).toString())
                .filter(found -> owned.services().containsValue(found.spec().cluster()));
        String id = existing.map(Resource::id).orElseGet(changes.context().ids()::id);
        if (existing.isEmpty()) {
            changes.add(DomainEndpoints.adding(service, request, id, seals));
            changes.updateProject(
                    target.id(),
                    project -> project.withDomains(Stream.concat(project.domains().stream(), Stream.of(id))
                            .toList()));
        } else {
            if (!existing.get().spec().cluster().equals(service)) {
                changes.add(changes.context()
                        .newTransaction()
                        .update(existing.get(), existing.get().spec().withCluster(service)));
                new SiteRules(changes.resources())
                        .check(
                                service,
                                changes.resources()
                                        .require(ElasticKinds.ELASTIC_CLUSTER, service)
                                        .spec()
                                        .definition(),
                                false);
            }
            changes.add(DomainEndpoints.replacing(id, request, seals));
        }
    }

    /** Returns the names of the services and jobs that the project has and its definition has not. */
    List<String> removed(Resources resources) {
        return target.owned(resources).services().keySet().stream()
                .filter(name -> target.definition().service(name).isEmpty())
                .toList();
    }

    private void remove(ChangeSequence changes, String service) {
        target.existing(changes.resources(), service)
                .ifPresent(old -> changes.add(new DeleteElasticCluster(old.id(), OptionalLong.empty())));
        changes.updateProject(target.id(), project -> project.withoutService(service));
    }

    /**
     * Moves the removed services to the trash. Deletes the removed domains, and the secrets of files that nothing has
     * any longer.
     */
    void cleanUp(ChangeSequence changes) {
        Set<String> named = target.definition().services().stream()
                .flatMap(service -> service.domains().stream())
                .map(domain -> SiteAddress.parse(domain.name()).toString())
                .collect(Collectors.toSet());
        removed(changes.resources()).forEach(service -> remove(changes, service));
        deleteDomains(changes, domain -> !named.contains(domain.name()));
        Resources resources = changes.resources();
        deleteUnusedSecrets(changes, target.owned(resources));
        changes.updateProject(target.id(), project -> {
            Map<String, OwnedVolume> volumes = new TreeMap<>(project.volumes());
            volumes.values()
                    .removeIf(volume ->
                            TrashedVolumes.available(resources, volume.id()).isEmpty());
            return project.withVolumes(volumes)
                    .withSecrets(project.secrets().stream()
                            .filter(id -> resources.exists(GuestKinds.SECRET, id))
                            .toList())
                    .withDomains(Stream.concat(
                                    project.domains().stream().filter(id -> resources.exists(ElasticKinds.DOMAIN, id)),
                                    named.stream()
                                            .flatMap(name -> resources.named(ElasticKinds.DOMAIN, name).stream())
                                            .map(Resource::id))
                            .toList());
        });
    }

    /** Deletes those of a project's secrets that no instance and no service has. */
    static void deleteUnusedSecrets(ChangeSequence changes, ProjectSpec project) {
        Resources resources = changes.resources();
        Set<String> used = Stream.concat(
                        resources.list(GuestKinds.INSTANCE).stream().map(Resource::spec),
                        resources.list(ElasticKinds.ELASTIC_CLUSTER).stream()
                                .flatMap(cluster -> Stream.concat(
                                        Stream.of(cluster.spec().definition().member()),
                                        ElasticState.of(resources.view(), cluster.id()).stream()
                                                .flatMap(ElasticState::keptTemplates))))
                .flatMap(template -> SecretBindings.ids(template).stream())
                .collect(Collectors.toSet());
        project.secrets().stream()
                .filter(id -> !used.contains(id))
                .flatMap(id -> resources.get(GuestKinds.SECRET, id).stream())
                .forEach(secret -> changes.write(builder -> builder.expectUnchanged(Key.specPrefix(CoreKinds.CLUSTER))
                        .expectUnchanged(Key.specPrefix(GuestKinds.INSTANCE))
                        .delete(secret)));
    }

    /** Runs work, and begins the message of its refusal with a subject such as "Service 'db'". */
    static void about(String subject, Runnable work) {
        try {
            work.run();
        } catch (ProblemException e) {
            throw new ProblemException(
                    switch (e.problem()) {
                        case Problem.Invalid(String field, String reason) ->
                            new Problem.Invalid(subject + ": " + field, reason);
                        case Problem.Conflict conflict ->
                            new Problem.Conflict(
                                    conflict.code(),
                                    subject + ": " + conflict.message()
                                            + (conflict.code().equals("port_taken")
                                                    ? " A deploy can override a port of the file (--port)."
                                                    : ""));
                        default -> e.problem();
                    });
        }
    }
}
