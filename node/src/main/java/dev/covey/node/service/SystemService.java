package dev.covey.node.service;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Installs and controls a node as a background service. Blocking and not thread-safe. */
public interface SystemService {

    /** Installs and starts the service, replacing an existing one. */
    void install();

    /** Stops and uninstalls the service, if it is installed. */
    void remove();

    /** Asks the service to stop and never start again. Does not wait, so the node itself may call it. */
    void disable();

    /** Stops it until {@link #resume()} or the next boot. */
    void pause();

    /** Starts it again after {@link #pause()}. */
    void resume();

    /** True if it is installed, whether it runs or not. */
    boolean installed();

    /** Returns a note for the operator, such as that the service will not survive a reboot. */
    String remark();

    /**
     * Returns true if a process runs the current installation, not a replaced one.
     *
     * @param home the installation directory
     * @param process the process id
     */
    static boolean runs(Path home, String process) {
        try {
            String line = Files.readString(Path.of("/proc", process, "cmdline"));
            return line.contains(home.toRealPath() + "/");
        } catch (IOException e) {
            return false;
        }
    }

    /**
     * Returns the service implementation that this machine supports.
     *
     * @param home the installation directory
     */
    static SystemService of(Path home, Path dataDirectory) {
        return Files.isDirectory(Path.of("/run/systemd/system")) && "root".equals(System.getProperty("user.name"))
                ? new SystemdService(home, dataDirectory)
                : new SupervisedService(home, dataDirectory);
    }
}
