package dev.covey.master.api;

import dev.covey.master.api.auth.Authenticator;
import dev.covey.master.api.auth.FailedLoginAudit;
import dev.covey.master.api.auth.LoginThrottle;
import dev.covey.master.api.auth.PasswordHashingPool;
import dev.covey.master.api.dialback.DialBack;
import dev.covey.master.api.door.Door;
import dev.covey.master.api.door.Endpoint;
import dev.covey.master.api.door.Forwarder;
import dev.covey.master.api.forward.Mirror;
import dev.covey.master.api.http.Request;
import dev.covey.master.api.http.Response;
import dev.covey.master.api.live.Streams;
import dev.covey.master.api.openapi.OpenApiEndpoint;
import dev.covey.master.api.read.Reader;
import dev.covey.master.api.resource.AccountEndpoints;
import dev.covey.master.api.resource.AddressEndpoints;
import dev.covey.master.api.resource.BackupEndpoints;
import dev.covey.master.api.resource.CertificateEndpoints;
import dev.covey.master.api.resource.CloudEndpoints;
import dev.covey.master.api.resource.ClusterEndpoints;
import dev.covey.master.api.resource.Confirming;
import dev.covey.master.api.resource.Connecting;
import dev.covey.master.api.resource.Desk;
import dev.covey.master.api.resource.DomainEndpoints;
import dev.covey.master.api.resource.ElasticClusters;
import dev.covey.master.api.resource.Enrolment;
import dev.covey.master.api.resource.FleetEndpoints;
import dev.covey.master.api.resource.ImageEndpoints;
import dev.covey.master.api.resource.InboundEndpoints;
import dev.covey.master.api.resource.InstanceConsole;
import dev.covey.master.api.resource.InstanceEndpoints;
import dev.covey.master.api.resource.Invitations;
import dev.covey.master.api.resource.JoinEndpoint;
import dev.covey.master.api.resource.JoinStringEndpoints;
import dev.covey.master.api.resource.LeaveEndpoint;
import dev.covey.master.api.resource.Lists;
import dev.covey.master.api.resource.LoadBalancerEndpoints;
import dev.covey.master.api.resource.Logins;
import dev.covey.master.api.resource.MailEndpoints;
import dev.covey.master.api.resource.MasterChanges;
import dev.covey.master.api.resource.MasterEndpoints;
import dev.covey.master.api.resource.NodeEndpoints;
import dev.covey.master.api.resource.OperationEndpoints;
import dev.covey.master.api.resource.OverviewEndpoints;
import dev.covey.master.api.resource.PartEndpoints;
import dev.covey.master.api.resource.RouteEndpoints;
import dev.covey.master.api.resource.SessionEndpoints;
import dev.covey.master.api.resource.StatusEndpoint;
import dev.covey.master.api.resource.SubscriptionEndpoint;
import dev.covey.master.api.resource.SubscriptionRelayEndpoints;
import dev.covey.master.api.resource.Transfer;
import dev.covey.master.api.resource.UserEndpoints;
import dev.covey.master.api.resource.WebhookEndpoints;
import dev.covey.master.api.server.HttpServer;
import dev.covey.master.api.shape.Live;
import dev.covey.master.api.shape.ResourceViews;
import dev.covey.master.api.system.EpochEndpoint;
import dev.covey.master.api.system.Gauges;
import dev.covey.master.api.system.SystemEndpoints;
import dev.covey.master.api.web.Console;
import dev.covey.master.backup.Places;
import dev.covey.master.backup.SavedFiles;
import dev.covey.master.command.Commands;
import dev.covey.master.command.Seals;
import dev.covey.master.dns.Publisher;
import dev.covey.master.mail.Post;
import dev.covey.master.openstack.StackKeeper;
import dev.covey.master.openstack.Stacks;
import dev.covey.master.subscription.Subscriptions;
import dev.covey.master.subscription.choice.Boards;
import dev.covey.master.webhook.Messenger;
import dev.covey.pki.token.BearerTokens;
import dev.covey.pki.x509.X509Fingerprint;
import dev.covey.runtime.resource.ResourceCache;
import dev.covey.runtime.task.TaskRunner;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Wires up and serves everything on a master's HTTPS port: REST API, streams and console.
 * Thread-safe.
 */
public final class MasterApi implements AutoCloseable {

    /** Short enough to answer before the client times out. */
    private static final Duration MAIL_TESTED_WITHIN = Duration.ofSeconds(15);

    private static final Logger LOG = LoggerFactory.getLogger(MasterApi.class);

    private final HttpServer server;
    private final Optional<HttpServer> local;
    private final List<TaskRunner.Cancel> looking;

    /**
     * Starts the server; fails if the address is in use.
     *
     * @param socket a Unix socket that serves the same API, with the same tokens, to this machine
     */
    public MasterApi(ApiPorts ports, HttpServer.Listen listen, Optional<Path> socket) {
        Building building = new Building(ports);
        Door door = building.door();
        Function<Request, Response> handler =
                request -> {
                    Response response = door.apply(request);
                    building.gauges.answered(response.status());
                    return response;
                };
        TaskRunner tasks = ports.machine().tasks();
        server = HttpServer.start(listen, handler, ports.machine().clock(), tasks);
        local = socket.flatMap(path -> listenLocally(path, handler, ports.machine()));
        looking =
                List.of(
                        building.mirror().start(tasks),
                        building.abroad.look(tasks),
                        building.failedLogins.start(tasks));
    }

    private static Optional<HttpServer> listenLocally(
            Path socket, Function<Request, Response> handler, ApiPorts.Machine machine) {
        try {
            return Optional.of(HttpServer.start(socket, handler, machine.tasks()));
        } catch (IOException e) {
            LOG.info("Local commands use HTTPS, which is slower: {}", e.getMessage());
            return Optional.empty();
        }
    }

    /** Returns all endpoints, as listed in the OpenAPI document. */
    public static List<Endpoint> endpoints(ApiPorts ports) {
        return new Building(ports).endpoints();
    }

    /** The port that it listens on. */
    public int port() {
        return server.port();
    }

    /** Closes the connections of removed nodes; see {@link HttpServer#sendAway}. */
    public void sendAway(Predicate<String> gone) {
        server.sendAway(gone);
    }

    @Override
    public void close() {
        looking.forEach(TaskRunner.Cancel::cancel);
        local.ifPresent(HttpServer::close);
        server.close();
    }

    /** Constructs the endpoints and their shared components. */
    private static final class Building {
        private final ApiPorts ports;
        private final Reader reader;
        private final Live live;
        private final Desk desk;
        private final Lists lists;
        private final Authenticator authenticator;
        private final Gauges gauges;
        private final Invitations invitations;
        private final Forwarder forwarder;
        private final LinkedClusters abroad;
        private final FailedLoginAudit failedLogins;

        Building(ApiPorts ports) {
            this.ports = ports;
            ApiPorts.Machine machine = ports.machine();
            ApiPorts.State state = ports.state();
            ResourceCache cache = state.cache();
            this.reader = new Reader(state.store(), cache, machine.clock());
            this.abroad = new LinkedClusters(ports, reader);
            this.live =
                    new Live(
                            state.telemetry(),
                            state.quorum(),
                            state.store().leadership(),
                            new ResourceViews(abroad.sights()),
                            () -> X509Fingerprint.of(ports.trust().authorities().get().current()));
            Commands commands = new Commands(state.store(), machine.time(), machine.ids(), cache);
            this.desk = new Desk(reader, live, commands);
            this.authenticator = new Authenticator(machine.time(), ports.trust().root());
            this.lists =
                    new Lists(
                            desk,
                            new Streams(
                                    state.store(), reader, live, abroad.sights(), machine.clock()),
                            authenticator);
            this.failedLogins = new FailedLoginAudit(state.store(), machine.time(), machine.ids());
            this.gauges = new Gauges(reader, live);
            this.forwarder = ports.outside().forwarder().apply(reader);
            this.invitations =
                    new Invitations(
                            ports.trust().authorities(), ports.trust().serverPin(), ports.self());
        }

        Mirror mirror() {
            return new Mirror(
                    forwarder, live.leadership(), live.telemetry(), ports.machine().ids());
        }

        Door door() {
            Door.Elsewhere elsewhere =
                    new Door.Elsewhere(
                            live.leadership(),
                            forwarder,
                            abroad.forwarder(),
                            new Console("/console/"));
            return new Door(endpoints(), authenticator, reader, elsewhere, ports.machine().ids());
        }

        List<Endpoint> endpoints() {
            List<Endpoint> all = new ArrayList<>();
            all.addAll(new ClusterEndpoints(desk, lists).endpoints());
            StackKeeper clouds =
                    new StackKeeper(
                            new Stacks(ports.machine().clock()), ports.trust().seals()::open);
            ElasticClusters elastic =
                    new ElasticClusters(desk, ports.trust().seals(), clouds, ports.machine().ids());
            all.addAll(
                    new FleetEndpoints(desk, abroad.linking(desk), connecting(), elastic)
                            .endpoints());
            all.addAll(mail().endpoints());
            all.addAll(webhook().endpoints());
            all.addAll(address().endpoints());
            all.addAll(fleet());
            all.addAll(vpn());
            all.addAll(instances(clouds));
            all.addAll(accounts());
            all.addAll(
                    new SystemEndpoints(
                                    reader,
                                    live,
                                    gauges,
                                    ports.outside().packages(),
                                    () -> invitations.here(reader.local()))
                            .endpoints());
            all.addAll(new EpochEndpoint(ports.self(), reader, live).endpoints());
            all.add(OpenApiEndpoint.create());
            return List.copyOf(all);
        }

        private Connecting connecting() {
            return new Connecting(desk, ports.outside().provisioner(), ports.machine().ids());
        }

        private MailEndpoints mail() {
            ApiPorts.Machine machine = ports.machine();
            Seals seals = ports.trust().seals();
            Post post = new Post(seals::open, machine.tasks(), MAIL_TESTED_WITHIN);
            return new MailEndpoints(desk, seals, post, machine.time());
        }

        private WebhookEndpoints webhook() {
            Seals seals = ports.trust().seals();
            Messenger messenger = new Messenger(seals::open, ports.machine().clock());
            return new WebhookEndpoints(desk, seals, messenger, ports.machine().time());
        }

        private AddressEndpoints address() {
            Seals seals = ports.trust().seals();
            return new AddressEndpoints(
                    desk,
                    seals,
                    ports.outside().host(),
                    new Publisher(seals::open),
                    ports.outside().dnsPorts());
        }

        private List<Endpoint> fleet() {
            ApiPorts.Machine machine = ports.machine();
            ApiPorts.Outside outside = ports.outside();
            Enrolment enrolment =
                    new Enrolment(
                            ports.trust().keys(),
                            ports.trust().authorities(),
                            ports.trust().masters(),
                            machine.time(),
                            machine.ids());
            Transfer transfer =
                    new Transfer(desk, live.quorum(), ports.trust().seals(), machine.ids());
            List<Endpoint> all = new ArrayList<>();
            all.addAll(new NodeEndpoints(desk, lists, connecting(), transfer).endpoints());
            all.addAll(new LeaveEndpoint(desk, transfer).endpoints());
            MasterEndpoints masters = new MasterEndpoints(desk, machine.time());
            all.addAll(masters.endpoints());
            all.addAll(
                    new StatusEndpoint(desk, masters, machine.tasks(), machine.clock())
                            .endpoints());
            all.addAll(new MasterChanges(desk, live.quorum()).endpoints());
            all.addAll(new JoinStringEndpoints(desk, lists, invitations).endpoints());
            DialBack dialBack = new DialBack(machine.tasks(), machine.ids(), machine.clock());
            all.addAll(
                    new JoinEndpoint(desk, enrolment, dialBack, machine.time(), machine.ids())
                            .endpoints());
            all.addAll(new OperationEndpoints(desk, lists, outside.provisioner()).endpoints());
            all.addAll(new Confirming(desk, ports.trust().seals()).endpoints());
            SavedFiles files = new SavedFiles(new Places(machine.clock()), ports.trust().seals());
            all.addAll(
                    new BackupEndpoints(desk, files, ports.trust().seals(), machine.ids())
                            .endpoints());
            all.addAll(
                    new CertificateEndpoints(
                                    desk,
                                    ports.trust().authorities(),
                                    machine.time(),
                                    machine.ids())
                            .endpoints());
            all.addAll(new OverviewEndpoints(desk).endpoints());
            return all;
        }

        private List<Endpoint> vpn() {
            ApiPorts.Trust trust = ports.trust();
            ApiPorts.Machine machine = ports.machine();
            Subscriptions subscriptions =
                    new Subscriptions(
                            ports.state().store()::view,
                            trust.seals()::open,
                            machine.time(),
                            new Boards(live.telemetry(), machine.clock(), ports.self()));
            List<Endpoint> all = new ArrayList<>();
            all.addAll(
                    new InboundEndpoints(
                                    desk,
                                    lists,
                                    trust.seals(),
                                    ports.machine().ids(),
                                    ports.outside().probe())
                            .endpoints());
            all.addAll(new RouteEndpoints(desk, lists).endpoints());
            all.addAll(new UserEndpoints(desk, lists, trust.seals(), subscriptions).endpoints());
            all.addAll(new SubscriptionEndpoint(subscriptions).endpoints());
            var relay =
                    new SubscriptionRelayEndpoints(
                            reader, subscriptions, trust.keys(), machine.time(), machine.ids());
            all.addAll(relay.endpoints());
            return all;
        }

        private List<Endpoint> instances(StackKeeper clouds) {
            List<Endpoint> all = new ArrayList<>();
            all.addAll(
                    new ImageEndpoints(
                                    desk,
                                    lists,
                                    ports.machine().images(),
                                    ports.outside().provisioner(),
                                    ports.machine().ids())
                            .endpoints());
            all.addAll(new PartEndpoints(desk, lists).endpoints());
            all.addAll(
                    new DomainEndpoints(
                                    desk,
                                    ports.trust().seals(),
                                    ports.machine().time(),
                                    ports.machine().ids())
                            .endpoints());
            all.addAll(
                    new CloudEndpoints(
                                    desk,
                                    lists,
                                    ports.trust().seals(),
                                    clouds,
                                    ports.machine().ids())
                            .endpoints());
            all.addAll(new LoadBalancerEndpoints(desk, lists).endpoints());
            all.addAll(new InstanceEndpoints(desk, lists, ports.trust().seals()).endpoints());
            all.addAll(
                    new InstanceConsole(desk, ports.outside().errands(), ports.machine().ids())
                            .endpoints());
            return all;
        }

        private List<Endpoint> accounts() {
            ApiPorts.Machine machine = ports.machine();
            Logins logins =
                    new Logins(
                            reader,
                            ports.trust().passwords(),
                            new LoginThrottle(machine.clock()),
                            new PasswordHashingPool(machine.tasks()::executeHeavy),
                            failedLogins,
                            ports.outside().loggedIn());
            List<Endpoint> all = new ArrayList<>();
            all.addAll(
                    new SessionEndpoints(desk, logins, new BearerTokens(machine.ids()::secret))
                            .endpoints());
            all.addAll(new AccountEndpoints(desk, lists, logins, machine.ids()).endpoints());
            return all;
        }
    }
}
