package dev.covey.master.platform.dispatch;

import dev.covey.master.platform.command.SecretUnsealer;
import dev.covey.master.platform.dispatch.FaultIsolation.Hold;
import dev.covey.master.platform.metrics.ClusterMetrics;
import dev.covey.model.Epoch;
import dev.covey.runtime.clustertime.ClusterTime;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.resource.ResourceCache;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.store.RowChange;
import dev.covey.runtime.store.Store;
import dev.covey.runtime.store.StoreWatch;
import dev.covey.runtime.store.WatchBatch;
import dev.covey.runtime.task.StepLoop;
import dev.covey.wire.server.AgentStream;
import dev.covey.wire.server.AgentStreamAcceptor;
import dev.covey.wire.v1.FromAgent;
import dev.covey.wire.v1.FromMaster;
import dev.covey.wire.v1.NodeRequest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Manages all agent sessions for one leader term. The dispatcher is a step machine: {@link #step} is called by one
 * thread at a time. All other methods may be called from any thread.
 */
public final class AgentDispatcher implements StepLoop.Step, AgentStreamAcceptor {
    private static final Logger LOG = LoggerFactory.getLogger(AgentDispatcher.class);

    private static final Duration IDLE = Duration.ofSeconds(1);

    /**
     * The dispatcher's dependencies.
     *
     * @param cache shared cache of decoded resources
     */
    public record Dependencies(
            Store store,
            ResourceCache cache,
            ClusterTime time,
            ClusterMetrics metrics,
            SecretUnsealer unsealer,
            MasterListSigner signer) {}

    /**
     * The leader term that the dispatcher serves.
     *
     * @param self the node id of this master
     */
    public record TermInfo(Epoch epoch, String self) {}

    private final DispatchContext context;
    private final DispatchMailbox mailbox;
    private final List<DispatchFeature> features;
    private final MemberUpdater members;
    private final AgentSessionHandler handler;
    private final List<StoreWatch> watches = new ArrayList<>();
    private long now;
    private long nextCheckAt = Long.MIN_VALUE;
    private volatile boolean over;
    private volatile boolean finished;

    /**
     * Creates a dispatcher; its first step reads the store.
     *
     * @param wake called from any thread when there is work for a step
     * @param awake receives the id of each node whose heartbeats resume
     */
    public AgentDispatcher(
            TermInfo info,
            Dependencies dependencies,
            DispatchFeatures registered,
            IdGenerator ids,
            Runnable wake,
            Consumer<String> awake) {
        this.mailbox = new DispatchMailbox(wake);
        Epoch epoch = info.epoch();
        Store store = dependencies.store();
        AssignmentCatalog catalog = new AssignmentCatalog(
                registered.shared(), new FaultIsolation(dependencies.cache().faults()));
        AgentSessionRegistry sessions = new AgentSessionRegistry();
        ReportBatchWriter reports = new ReportBatchWriter(epoch, store, ids, mailbox);
        this.context = new DispatchContext(
                info,
                dependencies,
                ids,
                () -> now,
                awake,
                sessions,
                catalog,
                new AssignmentUpdater(catalog, sessions, reports),
                mailbox,
                reports,
                new LeadershipBarrier(epoch, store.leadership(), mailbox),
                new WatchBarrier(),
                new HeartbeatTracker(dependencies.time()::nanos));
        this.features = List.copyOf(registered.listeners().apply(context));
        for (DispatchFeature feature : features) {
            if (feature instanceof AssignmentSource source) {
                context.assignments().register(source);
            }
        }
        this.members = new MemberUpdater(context, features, registered.signingKeyRow());
        this.handler =
                new AgentSessionHandler(context, registered.admission().apply(context), features, members::masters);
    }

    /** Sends a request if the node has a session and {@code claim} then agrees. */
    public void offer(String node, NodeRequest request, BooleanSupplier claim) {
        mailbox.post(() -> context.sessions()
                .of(node)
                .filter(_ -> claim.getAsBoolean())
                .ifPresent(session -> session.send(FromMaster.newBuilder().setNodeRequest(request))));
    }

    /** Returns the heartbeat tracker. */
    public HeartbeatTracker heartbeats() {
        return context.heartbeats();
    }

    @Override
    public Listener opened(AgentStream stream) {
        String id = context.ids().id();
        AgentSession session = new AgentSession(id, stream, context.term().epoch(), context.catalog());
        mailbox.post(() -> begin(session));
        return new Listener() {
            @Override
            public void onMessage(FromAgent message) {
                mailbox.post(() -> heardOf(session, message));
            }

            @Override
            public void ready() {
                mailbox.post(() -> session.feed().pump());
            }

            @Override
            public void closed() {
                mailbox.post(() -> forget(session));
            }
        };
    }

    private void begin(AgentSession session) {
        session.opened = now;
        session.heard = now;
        context.sessions().add(session);
        if (over) {
            refuse(session);
        } else {
            session.line.requestNext();
        }
    }

    private void heardOf(AgentSession session, FromAgent message) {
        if (session.state == AgentSession.State.CLOSED) {
            return;
        }
        try {
            context.isolation().run(() -> handler.handle(session, message));
            handler.readOn(session);
        } catch (RuntimeException e) {
            LOG.error("closing the session of node {}: its message could not be handled", session.node(), e);
            session.end();
        }
    }

    private void forget(AgentSession session) {
        boolean wasCurrent = context.sessions().of(session.node()).equals(Optional.of(session));
        context.sessions().remove(session);
        if (wasCurrent) {
            context.dependencies().metrics().remove(session.node());
        }
        context.barrier().forget(session.key(""));
        context.watchBarrier().forget(session.key("feed"));
    }

    @Override
    public Duration step(long nanos) {
        now = nanos;
        if (!context.barrier().isOverdue(nanos)) {
            context.heartbeats().listening();
        }
        if (!over) {
            load();
        }
        mailbox.drain();
        if (over) {
            end();
            return IDLE;
        }
        if (mailbox.overflowed()) {
            startOver();
        }
        closeIdleSessions();
        context.callEach(features, feature -> feature.tick(nanos));
        context.reports().flush(nanos);
        context.callEach(features, feature -> feature.flush(nanos));
        context.barrier().begin(nanos);
        context.sessions().pump();
        return mailbox.isEmpty() && context.watchBarrier().isLoaded() ? pause(nanos) : Duration.ZERO;
    }

    private Duration pause(long nanos) {
        return Stream.concat(
                        Stream.of(
                                context.reports().due(nanos), context.barrier().due(nanos)),
                        features.stream().map(feature -> feature.due(nanos)))
                .flatMap(Optional::stream)
                .reduce(IDLE, (a, b) -> a.compareTo(b) < 0 ? a : b);
    }

    private void load() {
        if (watches.isEmpty()) {
            follow();
        }
        if (!context.watchBarrier().isLoaded() && features.stream().allMatch(DispatchFeature::loadMore)) {
            context.watchBarrier().loaded();
            context.callEach(features, DispatchFeature::loadCompleted);
        }
    }

    private void follow() {
        long seen = context.dependencies().store().view().revision();
        Set<String> prefixes = new LinkedHashSet<>();
        features.forEach(feature -> prefixes.addAll(feature.watched()));
        prefixes.addAll(MemberUpdater.WATCHED);
        for (String prefix : prefixes) {
            int place = watches.size();
            watches.add(context.dependencies()
                    .store()
                    .watch(seen, prefix, batch -> mailbox.postChange(() -> watched(place, batch))));
        }
        context.watchBarrier().begin(watches, seen);
        Resources resources = context.resources();
        if (!context.callEach(features, feature -> feature.reset(resources))) {
            context.isolation().holdAll(Hold.EVERYTHING);
        }
        context.assignments().load(resources);
        boolean complete = context.isolation().run(members::listMasters);
        complete &= context.callEach(features, feature -> feature.itemsLoaded(resources));
        if (!complete) {
            // Any node may lack something now, such as its firewall.
            context.isolation().holdAll(Hold.OWN_ITEMS);
        }
    }

    private void watched(int place, WatchBatch batch) {
        switch (batch) {
            case WatchBatch.Changes changes -> {
                List<String> rows = changes.rows().stream().map(RowChange::key).toList();
                Resources resources = context.resources();
                context.callEach(features, feature -> feature.changed(resources, rows));
                context.assignments().changed(resources, rows);
                context.isolation().run(() -> members.changed(rows));
                context.watchBarrier().delivered(place, changes.revision());
            }
            case WatchBatch.Bookmark(long revision) -> context.watchBarrier().delivered(place, revision);
            case WatchBatch.CutOff _, WatchBatch.Compacted _ -> startOver();
        }
    }

    /** Recovers from missed changes by reloading the store and making agents reconnect. */
    private void startOver() {
        context.sessions().all().forEach(AgentSession::end);
        endWatches();
        context.catalog().clear();
        follow();
    }

    private void closeIdleSessions() {
        if (now >= nextCheckAt) {
            nextCheckAt = now + IDLE.toNanos();
            if (context.isolation().isAnyRepaired(context.dependencies().store().view())) {
                startOver();
            }
            context.isolation().run(handler::closeIdleSessions);
            context.callEach(features, DispatchFeature::everySecond);
        }
    }

    /** Stops the dispatcher. The next step tells agents to find another master. */
    public void stop() {
        over = true;
        mailbox.post(() -> {});
    }

    private void end() {
        endWatches();
        context.sessions().all().forEach(this::refuse);
        finished = true;
    }

    /** Returns whether the dispatcher has stopped and closed all sessions. */
    public boolean isFinished() {
        return finished;
    }

    private void refuse(AgentSession session) {
        if (session.state != AgentSession.State.CLOSED) {
            session.refuse("not_active", "This master is no longer the active one.", false, members.masters());
        }
    }

    private void endWatches() {
        watches.forEach(StoreWatch::close);
        watches.clear();
    }
}
