package dev.covey.simulation.worker;

import dev.covey.agent.balancer.Balancing;
import dev.covey.agent.desired.Desired;
import dev.covey.agent.desired.DesiredLog;
import dev.covey.agent.disk.Records;
import dev.covey.agent.host.ControlGroups;
import dev.covey.agent.host.Vitals;
import dev.covey.agent.instance.Disks;
import dev.covey.agent.instance.Gauge;
import dev.covey.agent.instance.Keeper;
import dev.covey.agent.instance.Restarts;
import dev.covey.agent.leash.Permits;
import dev.covey.agent.meter.Journal;
import dev.covey.agent.meter.Live;
import dev.covey.agent.meter.Meter;
import dev.covey.agent.report.Report;
import dev.covey.agent.session.Errands;
import dev.covey.agent.session.MasterBook;
import dev.covey.agent.session.Office;
import dev.covey.agent.session.Session;
import dev.covey.agent.session.Talk;
import dev.covey.agent.time.ClusterTime;
import dev.covey.agent.worker.Worker;
import dev.covey.master.reign.Drive;
import dev.covey.model.HostPort;
import dev.covey.model.Epoch;
import dev.covey.model.NodeRole;
import dev.covey.runtime.task.StepLoop;
import dev.covey.simulation.chronicle.Chronicle;
import dev.covey.simulation.time.NodeProcess;
import dev.covey.wire.client.MasterDialer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The agent of one machine, for as long as its process lives. For one thread. */
public final class Agent {

    private static final String UNDIALLED = "no master dialled yet";

    /** How long the program takes to see that it shall end. */
    private static final Duration NOTICED = Duration.ofMillis(100);

    private final Hardware body;
    private final NodeProcess process;
    private final Runnable end;
    private final Chronicle chronicle;
    private final Session session;
    private final Desired desired = new Desired();
    private final List<Epoch> obeyed = new ArrayList<>();
    private final Set<String> told = new HashSet<>();
    private Optional<Meter> meter = Optional.empty();
    private Session.Standing before = new Session.Standing(false, "", UNDIALLED);

    /**
     * Starts an agent.
     *
     * @param roles beside a master it knows its own door; only as a worker it drives the core
     * @param office is told what the active master wants this node to be
     * @param end called when the cluster has removed this node
     */
    public Agent(
            Hardware body,
            NodeProcess process,
            MasterDialer dialer,
            Chronicle chronicle,
            Set<NodeRole> roles,
            Office office,
            Runnable end) {
        this.body = body;
        this.process = process;
        this.end = end;
        this.chronicle = chronicle;
        ClusterTime time = new ClusterTime(body.clock());
        Report report = new Report();
        Journal journal = open(Journal::new, "journal");
        Live live = new Live();
        Permits permits = new Permits(body.clock()::nanos, body.dock());
        Talk.Parts parts =
                new Talk.Parts(
                        new Talk.Self(
                                "0.1.0",
                                body.ids().id(),
                                List::of,
                                live::metrics,
                                body.clock(),
                                body.ids()),
                        desired,
                        report,
                        journal,
                        body.papers(),
                        office,
                        Errands.NONE,
                        time,
                        permits,
                        Optional.empty());
        this.session = new Session(dialer, book(roles.contains(NodeRole.MASTER)), parts, this::removed);
        DesiredLog log = open(place -> new DesiredLog(place, desired), "desired");
        Drive.Driven talking = process.start("session", watched(session));
        session.onWork(talking::wake);
        report.onChange(talking::wake);
        if (roles.contains(NodeRole.WORKER)) {
            Worker works = new Worker(desired, log, body.core(), time, report);
            Drive.Driven working = process.start("worker", works);
            desired.onChange(working::wake);
            Drive.Driven keeping = process.start("instances", keeper(permits, report));
            desired.onChange(keeping::wake);
            permits.onChange(talking::wake, keeping::wake);
            Drive.Driven leading =
                    process.start("balancers", new Balancing(desired, body.porter(), report));
            desired.onChange(leading::wake);
            body.core().onChange(working::wake);
            Meter reading = new Meter(body.core(), journal, live, _ -> Vitals.NONE, report);
            reading.onChange(talking::wake);
            process.start("meter", reading);
            meter = Optional.of(reading);
        }
    }

    private Keeper keeper(Permits permits, Report report) {
        return new Keeper(
                desired,
                new Keeper.Ports(
                        body.dock(),
                        body.dock(),
                        () -> Dock.CAPACITY,
                        () -> session.standing().live(),
                        new Restarts(),
                        permits,
                        new Gauge(new ControlGroups(Path.of("/nowhere")), body.clock()),
                        new Disks(desired, body.dock())),
                report,
                body.disk().shelf("instances"));
    }

    @FunctionalInterface
    private interface Opening<T> {
        T open(Records.Place place) throws IOException;
    }

    private <T> T open(Opening<T> opening, String name) {
        try {
            return opening.open(body.disk().log(name));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private MasterBook book(boolean master) {
        Optional<MasterBook.Own> own =
                master
                        ? Optional.of(
                                new MasterBook.Own(body.machine(), new HostPort("127.0.0.1", 8444)))
                        : Optional.empty();
        return new MasterBook(body.disk().shelf("masters"), body.papers(), own);
    }

    private StepLoop.Step watched(StepLoop.Step step) {
        return nanos -> {
            Duration pause = step.step(nanos);
            watch();
            return pause;
        };
    }

    private void removed(String why) {
        say("is removed: " + why);
        process.later(NOTICED, end);
    }

    private void watch() {
        Epoch epoch = desired.epoch();
        if (obeyed.isEmpty() || !obeyed.getLast().equals(epoch)) {
            obeyed.add(epoch);
        }
        Session.Standing now = session.standing();
        if (now.equals(before)) {
            return;
        }
        boolean another = !now.why().equals(before.why());
        String left = before.master();
        before = now;
        if (now.live()) {
            told.clear();
            say("has a session with " + now.master() + ", epoch " + epoch);
        } else if (another && told.add(now.why())) {
            say("has no session with " + left + ": " + now.why());
        }
    }

    private void say(String what) {
        chronicle.say("agent of " + body.machine(), what);
    }

    /** Takes the last reading before a planned end. */
    public void finish() {
        meter.ifPresent(m -> m.finish(true));
    }

    /** How its session stands. */
    public Session.Standing standing() {
        return session.standing();
    }

    /** The epochs that it obeyed, in order. */
    public List<Epoch> obeyed() {
        return List.copyOf(obeyed);
    }
}
