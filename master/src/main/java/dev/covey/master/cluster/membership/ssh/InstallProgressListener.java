package dev.covey.master.cluster.membership.ssh;

/** Receives the progress of an installation. Called from one thread; may block, and may throw to stop it. */
public interface InstallProgressListener {

    /** Called when a stage starts. */
    void started(InstallStage stage);

    /** A stage has succeeded; {@code message} says what was found or done. */
    void ended(InstallStage stage, String message);

    /** A line for the log. Never holds a secret. */
    void log(String line);
}
