package dev.covey.master.platform.dispatch;

import dev.covey.model.Resource;
import dev.covey.model.cluster.EventSpec;

/**
 * Raises an alarm when a node sends a report that Covey's own agent would never send. Each node causes at most one
 * alarm an hour. For one thread.
 */
public final class ReportAlarms {

    private final DispatchContext context;
    private final String reason;
    private final EventLimiter events;

    /** Creates alarms that are events with this reason. */
    public ReportAlarms(DispatchContext context, String reason) {
        this.context = context;
        this.reason = reason;
        this.events = new EventLimiter(context, 1);
    }

    /**
     * Raises an alarm that names the node.
     *
     * @param what continues "Node 'x' reported"; has no text from the report
     */
    public void raise(String node, String what) {
        String text = "Node '%s' reported %s. Covey rejected the report. Somebody else may control that machine."
                .formatted(context.member(node).map(Resource::name).orElse(node), what);
        events.write(DispatchContext.nodeEvent(EventSpec.Severity.ALARM, reason, node, text));
    }
}
