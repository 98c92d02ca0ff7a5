package dev.covey.simulation.client;

import dev.covey.master.cluster.exposure.ExposureChange;
import dev.covey.master.cluster.membership.DeleteNode;
import dev.covey.master.cluster.membership.NodeMapping;
import dev.covey.master.cluster.membership.masters.AddMaster;
import dev.covey.master.cluster.membership.masters.RemoveMaster;
import dev.covey.master.cluster.operations.CancelOperation;
import dev.covey.master.cluster.operations.RetryOperation;
import dev.covey.master.cluster.settings.ChangeCluster;
import dev.covey.master.cluster.upgrade.RebootRequests;
import dev.covey.master.elastic.clusters.ChangeElasticCluster;
import dev.covey.master.elastic.clusters.CreateElasticCluster;
import dev.covey.master.elastic.clusters.SecretRollouts;
import dev.covey.master.guests.instances.AcceptFailover;
import dev.covey.master.guests.instances.DeleteInstance;
import dev.covey.master.guests.instances.InstanceKind;
import dev.covey.master.guests.instances.RecoverInstance;
import dev.covey.master.guests.networks.NetworkKind;
import dev.covey.master.guests.secrets.SecretKind;
import dev.covey.master.guests.volumes.DeleteVolume;
import dev.covey.master.guests.volumes.RecoverVolume;
import dev.covey.master.guests.volumes.VolumeAction;
import dev.covey.master.guests.volumes.VolumeActionRequests;
import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandResult;
import dev.covey.master.platform.command.LabelPatch;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.master.platform.kinds.ResourceKind;
import dev.covey.master.platform.kinds.WriteRequest;
import dev.covey.master.platform.metrics.ClusterMetrics;
import dev.covey.master.platform.operations.StartOperation;
import dev.covey.master.platform.trash.TrashRequests;
import dev.covey.master.vpn.inbounds.InboundKind;
import dev.covey.master.vpn.routes.RouteKind;
import dev.covey.master.vpn.users.UserKind;
import dev.covey.master.wiring.AllProducts;
import dev.covey.model.SealedSecret;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.FailoverSettings;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.json.EnumNames;
import dev.covey.model.json.Json;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.resource.ResourceSeeder;
import dev.covey.simulation.time.NodeClock;
import dev.covey.simulation.worker.SimulatedRepository;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.UnaryOperator;
import tools.jackson.databind.node.ObjectNode;

/** Makes commands of words, such as {@code user create anna limit 1000}. For one thread. */
public final class ScriptCommandParser {

    /** Seals secrets so that a simulated master can open them. */
    public static final StoreSealer SEALS = new StoreSealer() {
        @Override
        public SealedSecret seal(String row, String secret) {
            return ResourceSeeder.sealed(secret);
        }

        @Override
        public String open(String row, SealedSecret sealed) {
            return ResourceSeeder.open(sealed);
        }
    };

    private static final ResourceKind<?, ?> USERS = UserKind.declare(SEALS);
    private static final ResourceKind<?, ?> INBOUNDS = InboundKind.withoutProbe(SEALS);
    private static final ResourceKind<?, ?> SECRETS = new SecretKind(SEALS, List.of(new SecretRollouts())).declare();

    private final IdGenerator ids;
    private final SimulatedJoins joins;
    private final ProjectCommandParser projects;

    /** Takes chance from a source, for keys and the secret of joiners. */
    public ScriptCommandParser(IdGenerator ids, SimulatedRepository repository) {
        this.projects = new ProjectCommandParser(ids, repository);
        this.ids = ids;
        this.joins = new SimulatedJoins(ids);
    }

    /** Writes the join string with which machines come in. */
    public void allowJoining(ResourceSeeder seed) {
        joins.allow(seed);
    }

    /** Keeps what was shown once to who gave an order. */
    public void done(ScriptLine line, CommandResult result) {
        if (line.line().startsWith("join-string create")) {
            joins.made(line.at(2), result);
        }
    }

    /** The command that the words ask for. */
    public Command of(ScriptLine line) {
        if (line.verb().equals("project")) {
            return projects.of(line);
        }
        if (line.verb().equals("instance") || line.verb().equals("volume")) {
            return ofGuest(line);
        }
        if (line.line().startsWith("trash empty")) {
            return TrashRequests.empty(line.all().stream().skip(2).findFirst());
        }
        String name = line.at(2);
        return switch (line.at(0) + " " + line.at(1)) {
            case "user create" ->
                USERS.command("create", WriteRequest.of("", user(line).put("name", name)));
            case "user update", "user delete", "user reset" ->
                USERS.command(line.at(1), WriteRequest.of(name, user(line)));
            case "route create", "route delete" ->
                RouteKind.declare()
                        .command(line.at(1), WriteRequest.of(name, Json.object().put("name", name)));
            case "inbound create" ->
                INBOUNDS.command(
                        "create",
                        WriteRequest.of("", inbound(line).put("name", name).put("masquerade", "www.example.com")));
            case "inbound update", "inbound delete" ->
                INBOUNDS.command(line.at(1), WriteRequest.of(name, inbound(line)));
            case "join-string create" -> SimulatedJoins.create(line);
            case "node join" -> joins.join(line);
            case "node ask" -> joins.ask(line);
            case "node approve" -> joins.approve(line);
            case "secret create", "secret update" ->
                SECRETS.command(
                        line.at(1),
                        WriteRequest.of(name, Json.object().put("name", name).put("value", line.at(3))));
            case "trash restore" -> TrashRequests.restore(name, line.after("as"));

            case "network create" ->
                NetworkKind.declare()
                        .command("create", WriteRequest.of("", Json.object().put("name", name)));
            case "cluster set" -> change(name, Optional.empty(), old -> failover(old, line));
            case "cluster create" -> elastic(line);
            case "cluster rollout" -> rollout(line);
            case "cluster rename" -> change(name, Optional.of(line.at(3)), UnaryOperator.identity());
            case "master add" -> new AddMaster(name, "");
            case "master remove" -> new RemoveMaster(name, "");
            case "node readdress" -> readdress(name, line.after("to").orElseThrow());
            case "node reboot", "node update" ->
                RebootRequests.start(ids.id(), line.rest(2).all(), line.at(1).equals("update"));
            case "node drain" -> availability(name, NodeSpec.Availability.DRAINED);
            case "node resume" -> availability(name, NodeSpec.Availability.ACTIVE);
            case "node remove" ->
                new DeleteNode(name, OptionalLong.empty(), AllProducts.DEFAULT.workloads(new ClusterMetrics()));
            case "operation start" ->
                new StartOperation(name, line.after("type").orElse("chore"), line.line(), Map.of());
            case "operation retry" -> new RetryOperation(name);
            case "operation cancel" -> new CancelOperation(name);
            default -> throw new IllegalArgumentException("no such order: " + line.line());
        };
    }

    /** Returns the command for a line about an instance or a volume. */
    private Command ofGuest(ScriptLine line) {
        String name = line.at(2);
        return switch (line.at(0) + " " + line.at(1)) {
            case "instance create" -> instance(line);
            case "instance delete" -> new DeleteInstance(name);
            case "instance stop", "instance start" ->
                InstanceKind.declare(SEALS)
                        .command(
                                "update",
                                WriteRequest.of(
                                        name,
                                        Json.object().put("running", line.at(1).equals("start"))));
            case "instance update" ->
                InstanceKind.declare(SEALS)
                        .command(
                                "update",
                                WriteRequest.of(
                                        name,
                                        Json.object()
                                                .put(
                                                        "image",
                                                        line.after("image").orElseThrow())));
            case "instance failover" -> new AcceptFailover(name);
            case "instance recover" ->
                new RecoverInstance(
                        name,
                        new RecoverInstance.RecoverInstanceRequest(
                                line.after("from").orElseThrow()));
            case "volume delete" -> new DeleteVolume(name);
            case "volume snapshot" -> VolumeActionRequests.start(ids.id(), VolumeAction.SNAPSHOT, name, line.at(3));
            case "volume rollback" -> VolumeActionRequests.start(ids.id(), VolumeAction.ROLL_BACK, name, line.at(3));
            case "volume recover" ->
                new RecoverVolume(
                        name,
                        new RecoverVolume.RecoverVolumeRequest(
                                line.after("from").orElseThrow()));
            default -> throw new IllegalArgumentException("no such order: " + line.line());
        };
    }

    private static Command availability(String node, NodeSpec.Availability availability) {
        return new NodeMapping(AllProducts.DEFAULT.workloads(new ClusterMetrics())).setAvailability(node, availability);
    }

    private static Command readdress(String node, String host) {
        ObjectNode patch = Json.object();
        patch.putArray("links").addObject().put("number", 0).put("address", host);
        return new NodeMapping(AllProducts.DEFAULT.workloads(new ClusterMetrics()))
                .rules()
                .change(CoreKinds.NODE, node, patch);
    }

    /** As many instances as it says behind a port; it is found by its name, which is its id. */
    private Command elastic(ScriptLine line) {
        long size = Long.parseLong(line.after("size").orElseThrow());
        ObjectNode form = Json.object()
                .put("image", line.after("image").orElseThrow())
                .put("flavor", "small")
                .put("port", Integer.parseInt(line.after("port").orElseThrow()))
                .put("minSize", size)
                .put("maxSize", size);
        String name = line.at(2);
        line.after("secret").ifPresent(secret -> form.putObject("secrets").put("KEY", secret));
        line.after("network").ifPresent(network -> form.put("backendNetwork", network));
        line.after("alias").ifPresent(alias -> form.putArray("aliases").add(alias));
        return new CreateElasticCluster(name, ids.id(), name, LabelPatch.UNCHANGED, form, SEALS);
    }

    private static Command instance(ScriptLine line) {
        ObjectNode body = Json.object()
                .put("name", line.at(2))
                .put("image", line.after("image").orElseThrow());
        line.after("on").ifPresent(node -> body.put("node", node));
        line.after("secret").ifPresent(secret -> body.putObject("secrets").put("KEY", secret));
        return InstanceKind.declare(SEALS).command("create", WriteRequest.of("", body));
    }

    private Command rollout(ScriptLine line) {
        ObjectNode form = Json.object().put("image", line.after("image").orElseThrow());
        form.putObject("rollout").put("mode", "rolling");
        return new ChangeElasticCluster(
                line.at(2), OptionalLong.empty(), ids.id(), Optional.empty(), form, LabelPatch.UNCHANGED, SEALS);
    }

    /** {@code cluster set NAME [lease TIME] [shutdown POLICY]}. */
    private static FailoverSettings failover(FailoverSettings old, ScriptLine line) {
        return new FailoverSettings(
                line.after("lease")
                        .map(ScriptLine::duration)
                        .orElse(old.singletonLease())
                        .toMillis(),
                old.restartTimeoutMillis(),
                line.after("shutdown")
                        .map(word -> EnumNames.parse("shutdown", word, FailoverSettings.ShutdownPolicy.class))
                        .orElse(old.shutdownPolicy()));
    }

    private static Command change(String cluster, Optional<String> name, UnaryOperator<FailoverSettings> failover) {
        return new ChangeCluster(
                cluster,
                OptionalLong.empty(),
                name,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                LabelPatch.UNCHANGED,
                ExposureChange.NONE,
                failover,
                UnaryOperator.identity(),
                UnaryOperator.identity());
    }

    private static ObjectNode user(ScriptLine line) {
        ObjectNode body = Json.object();
        line.after("enabled").ifPresent(value -> body.put("enabled", Boolean.parseBoolean(value)));
        line.after("limit").ifPresent(value -> body.put("dataLimitBytes", Long.parseLong(value)));
        line.after("expires")
                .map(ScriptLine::duration)
                .map(NodeClock.BEGINNING::plus)
                .ifPresent(at -> body.put("expiresAt", at.toString()));
        line.after("route").ifPresent(route -> body.putArray("routes").add(route));
        return line.has("for-ever") ? body.putNull("expiresAt") : body;
    }

    private static ObjectNode inbound(ScriptLine line) {
        ObjectNode body = Json.object();
        line.after("on").ifPresent(node -> body.put("node", node));
        line.after("port").ifPresent(port -> body.put("port", Integer.parseInt(port)));
        line.after("route").ifPresent(route -> body.put("route", route));
        return line.has("routeless") ? body.put("route", "") : body;
    }
}
