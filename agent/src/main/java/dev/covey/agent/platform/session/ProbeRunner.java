package dev.covey.agent.platform.session;

import dev.covey.wire.v1.ProbeReport;
import dev.covey.wire.v1.ProbeRequest;
import java.util.function.Consumer;

/** Carries out the active master's probe requests. */
@FunctionalInterface
public interface ProbeRunner {

    /** Starts a round without blocking. The report is delivered at most once, on any thread. */
    void start(ProbeRequest request, Consumer<ProbeReport> reply);
}
