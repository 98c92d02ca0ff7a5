package dev.covey.master.cluster.files;

import dev.covey.master.platform.dispatch.AgentSession;
import dev.covey.master.platform.dispatch.DispatchContext;
import dev.covey.master.platform.dispatch.DispatchFeature;
import dev.covey.wire.v1.Heartbeat;
import dev.covey.wire.v1.HeartbeatSeen;

/** Tells each node the revision of its configuration files with every heartbeat. For the dispatcher's thread. */
public record ConfigRevisionSender(DispatchContext context) implements DispatchFeature {

    @Override
    public void answer(AgentSession session, Heartbeat heartbeat, HeartbeatSeen.Builder answer) {
        answer.setConfigRevision(new ConfigTree(context.dependencies().store().view()).revisionFor(session.node()));
    }
}
