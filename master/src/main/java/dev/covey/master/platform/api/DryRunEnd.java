package dev.covey.master.platform.api;

/**
 * Ends a handler at the point where a dry run would change something. The router answers with the plan. Because this is
 * an exception, it also skips whatever the handler would do after that change.
 */
final class DryRunEnd extends RuntimeException {

    private final PlanView plan;

    DryRunEnd(PlanView plan) {
        super(null, null, false, false);
        this.plan = plan;
    }

    PlanView plan() {
        return plan;
    }
}
