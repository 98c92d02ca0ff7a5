package dev.covey.master.cluster.membership;

import dev.covey.master.platform.dispatch.AgentSession;
import dev.covey.master.platform.dispatch.DispatchContext;
import dev.covey.master.platform.dispatch.EventLimiter;
import dev.covey.model.Resource;
import dev.covey.model.cluster.EventSpec;
import dev.covey.model.cluster.EventSpec.Severity;
import dev.covey.model.cluster.nodes.HostAlert;
import dev.covey.model.cluster.nodes.HostAlert.Cause;
import dev.covey.model.cluster.nodes.NodeSpec;
import dev.covey.model.cluster.nodes.NodeStatus;
import dev.covey.wire.v1.Alert;
import dev.covey.wire.v1.StatusReport;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;

/** Writes an event for each incident that a node reports. Alerts that last are conditions. For one thread. */
final class AlertEvents {

    private static final int EVENTS_PER_HOUR = 6;

    private final DispatchContext context;
    private final EventLimiter events;

    AlertEvents(DispatchContext context) {
        this.context = context;
        this.events = new EventLimiter(context, EVENTS_PER_HOUR);
    }

    /** Stores a report's alerts in the session and writes an event for each change. */
    void update(AgentSession session, StatusReport report) {
        Map<Cause, HostAlert> current = new EnumMap<>(Cause.class);
        report.getAlertsList().stream()
                .limit(16)
                .flatMap(alert -> HostAlert.parse(alert.getKind(), text(alert)).stream())
                .forEach(alert -> current.put(alert.cause(), alert));
        List<HostAlert> before = session.alerts();
        session.setAlerts(List.copyOf(current.values()));
        if (!before.equals(session.alerts())) {
            context.member(session.node()).ifPresent(node -> changed(node, before, current));
        }
    }

    private String text(Alert alert) {
        return context.catalog().shared().withNames(ObservedNode.cut(alert.getText()), context.resources());
    }

    private void changed(Resource<NodeSpec, NodeStatus> node, List<HostAlert> before, Map<Cause, HostAlert> current) {
        for (HostAlert alert : current.values()) {
            if (!before.contains(alert) && NodeHealthRule.typeOf(alert.cause()).isEmpty()) {
                write(
                        node,
                        severity(alert.cause(), node.spec()),
                        alert.cause().code(),
                        alert.text() + " " + alert.remedy());
            }
        }
    }

    private static Severity severity(Cause cause, NodeSpec node) {
        if (cause == Cause.FORGED_ROWS && node.master()) {
            return Severity.ALARM;
        }
        return cause == Cause.HOST_REPAIRED ? Severity.NOTICE : Severity.WARNING;
    }

    private void write(Resource<?, ?> node, Severity severity, String reason, String text) {
        events.write(
                new EventSpec(severity, reason, node.key().toString(), "Node '%s': %s".formatted(node.name(), text)));
    }
}
