package dev.covey.node.agent;

import dev.covey.agent.platform.desired.DesiredState;
import dev.covey.agent.platform.host.MemoryBudget;
import dev.covey.agent.platform.requests.NodeTask;
import dev.covey.agent.platform.session.ProbeRunner;
import dev.covey.agent.vpn.BlockedUsers;
import dev.covey.agent.vpn.VpnReconciler;
import dev.covey.agent.vpn.driver.AddressLimiter;
import dev.covey.agent.vpn.driver.VpnDriver;
import dev.covey.agent.vpn.log.DestinationResolver;
import dev.covey.agent.vpn.meter.InboundLoads;
import dev.covey.agent.vpn.meter.TrafficMeter;
import dev.covey.agent.vpn.meter.UsageJournal;
import dev.covey.agent.vpn.probe.InboundProber;
import dev.covey.agent.vpn.xray.XrayDriver;
import dev.covey.agent.vpn.xray.XraySettings;
import dev.covey.node.context.NodeContext;
import dev.covey.node.https.AcmeChallengeListener;
import dev.covey.node.program.XrayLocator;
import dev.covey.runtime.task.CloseStack;
import dev.covey.runtime.task.StepLoop;
import dev.covey.wire.v1.Metrics;
import dev.covey.wire.v1.NodeReply;
import dev.covey.wire.v1.NodeRequest;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The VPN on a worker: it drives the VPN core, counts users' traffic, and probes the inbounds of other workers. */
final class VpnComponent implements AgentProduct {
    private final NodeContext node;
    private final CloseStack stack = new CloseStack();
    private final InboundLoads loads = new InboundLoads();
    private final VpnDriver driver;
    private final InboundProber prober;
    private volatile VpnDriver.StopMode coreOnClose = VpnDriver.StopMode.GOES_ON;

    VpnComponent(AgentCore core) throws IOException {
        node = core.node();
        DesiredState desired = core.desired();
        UsageJournal journal =
                stack.add(new UsageJournal(node.directory().agent().resolve("journal")));
        // The driver reports a missing program without stopping the node.
        Path program = XrayLocator.find().orElse(Path.of("xray"));
        BlockedUsers blocked = new BlockedUsers(node.directory().blocks(), core.report());
        stack.add(new StepLoop("blocked-users", blocked, node.clock())).start();
        MemoryBudget memory = MemoryBudget.ofMachine();
        driver = new XrayDriver(
                new XraySettings(
                        program,
                        node.directory().vpnCore(),
                        node.node().ports().own(),
                        () -> memory.usableBytes(hasDatabase()),
                        account -> !blocked.contains(account)
                                && VpnReconciler.isAssigned(
                                        desired, account, node.clusterTime().millis())),
                core.host(),
                node.clock(),
                node.ids(),
                node.tasks());
        prober = stack.add(new InboundProber(
                program,
                node.directory().agent().resolve("probe"),
                core.report(),
                node.tasks(),
                node.clock(),
                node.ids()));
        TrafficMeter meter = new TrafficMeter(driver, journal, loads, core.load(), core.report());
        // Closed in reverse order: the meter takes a final reading once nothing else uses the driver, so a planned stop
        // loses no usage.
        stack.add(() -> driver.stop(coreOnClose));
        stack.add(() -> meter.finish(coreOnClose == VpnDriver.StopMode.ENDS));

        core.storage().attach(journal);
        meter.onChange(core.loops().storage());
        driver.onChange(core.loops().writer());
        driver.addressLimiter().ifPresent(limiter -> desired.onRefusedAddresses(limiter::refuse));
        core.writer().followedBy(new VpnReconciler(driver, node.clusterTime(), core.report()));
        core.loops().writer().run();
        stack.add(new StepLoop("meter", meter, node.clock())).start();

        AcmeChallengeListener challenges = stack.add(AcmeChallengeListener.ofWorker(node, desired));
        StepLoop listening = stack.add(new StepLoop(
                "challenges",
                _ -> {
                    challenges.reconcile();
                    return Duration.ofHours(1);
                },
                node.clock()));
        desired.onChange(listening::wake);
        listening.start();
    }

    /** A worker can become a master while its agent runs. */
    private boolean hasDatabase() {
        return node.store().holdsMasterKeys() || node.node().witness();
    }

    @Override
    public Map<NodeRequest.TaskCase, NodeTask> tasks() {
        return Map.of(
                NodeRequest.TaskCase.SEARCH_CONNECTIONS,
                (request, reply) -> {
                    reply.send(NodeReply.newBuilder().setConnections(driver.searchLog(request.getSearchConnections())));
                    return 0;
                },
                NodeRequest.TaskCase.RESOLVE_NAMES,
                (request, reply) -> {
                    reply.send(NodeReply.newBuilder()
                            .setConnections(DestinationResolver.resolve(request.getResolveNames(), node.tasks())));
                    return 0;
                });
    }

    @Override
    public void addTo(Metrics.Builder metrics) {
        metrics.mergeFrom(loads.metrics())
                .addAllUserAddresses(
                        driver.addressLimiter().map(AddressLimiter::report).orElse(List.of()));
    }

    @Override
    public Optional<ProbeRunner> prober() {
        return Optional.of(prober);
    }

    @Override
    public boolean serves() {
        return driver.read().isPresent();
    }

    @Override
    public void stopDaemonOnClose() {
        coreOnClose = VpnDriver.StopMode.ENDS;
    }

    @Override
    public void close() {
        stack.close();
    }
}
