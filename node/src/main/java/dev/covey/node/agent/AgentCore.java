package dev.covey.node.agent;

import dev.covey.agent.platform.desired.DesiredState;
import dev.covey.agent.platform.desired.DesiredStateWriter;
import dev.covey.agent.platform.host.HostLoadSampler;
import dev.covey.agent.platform.hoststate.HostState;
import dev.covey.agent.platform.report.StatusReporter;
import dev.covey.agent.platform.session.MasterAddressBook;
import dev.covey.agent.platform.session.SessionStorage;
import dev.covey.node.context.NodeContext;
import dev.covey.wire.v1.Capacity;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * The parts of the agent that every product works with.
 *
 * @param writer saves the desired state
 * @param storage does the disk writes of the session
 * @param masters the addresses of the masters
 * @param connected whether a master accepts this node's heartbeats
 * @param capacity what the machine and all started products offer
 * @param loops the core's own loops
 */
record AgentCore(
        NodeContext node,
        DesiredState desired,
        StatusReporter report,
        HostState host,
        HostLoadSampler load,
        DesiredStateWriter writer,
        SessionStorage storage,
        MasterAddressBook masters,
        BooleanSupplier connected,
        Supplier<Capacity> capacity,
        Loops loops) {
    /** Wakes a loop of the core. */
    record Loops(Runnable session, Runnable storage, Runnable writer) {}
}
