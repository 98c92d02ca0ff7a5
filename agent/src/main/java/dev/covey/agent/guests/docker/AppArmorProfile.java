package dev.covey.agent.guests.docker;

import dev.covey.agent.platform.host.HostPrograms;
import dev.covey.agent.platform.host.KernelFiles;
import dev.covey.agent.platform.hoststate.ChangeCounters;
import dev.covey.agent.platform.hoststate.HostResource;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The AppArmor profile of Podman's containers.
 *
 * <p>With {@code no-new-privileges}, crun stacks the container's profile onto its own. A process then has a label such
 * as {@code containers-default//&crun}. Podman's default profile does not accept that label as a peer, so no process
 * may signal another. This profile denies the same operations as the default one, but accepts itself as a peer in any
 * stack of profiles.
 */
record AppArmorProfile(HostPrograms programs) implements HostResource {
    static final String NAME = "covey-container";

    private static final Path LOADED = Path.of("/sys/kernel/security/apparmor/profiles");

    /** In the syntax of apparmor.d(5). It includes no files, because they differ between distributions. */
    private static final String TEXT = """
            profile NAME flags=(attach_disconnected,mediate_deleted) {
              # Capabilities, seccomp and namespaces limit these.
              capability,
              file,
              network,
              unix,
              umount,

              # The runtime and the worker's own programs have labels that differ between distributions.
              signal (receive),
              ptrace (readby, tracedby),
              signal (send) peer="{,**//&}NAME{,//&**}",
              ptrace (read, trace) peer="{,**//&}NAME{,//&**}",

              deny mount,
              # Of /proc and /sys it may change only its own processes and control groups.
              deny /proc/[^0-9]** wklx,
              deny /sys/{[^f],f[^s],fs/[^c]}** wklx,
              deny /proc/{kcore,kmem,mem,sysrq-trigger} r,
              deny /sys/{firmware,kernel/security,devices/virtual/powercap}/** r,
            }
            """.replace("NAME", NAME);

    /** Returns whether this machine confines containers with AppArmor. Podman asks the same. */
    boolean isSupported() {
        return HostPrograms.isRoot()
                && KernelFiles.read(Path.of("/sys/module/apparmor/parameters/enabled"))
                        .startsWith("Y")
                && Files.isReadable(LOADED)
                && programs.find("apparmor_parser").isPresent();
    }

    @Override
    public long changeCounter(long now) {
        return ChangeCounters.periodic(now);
    }

    @Override
    public Optional<String> drift() {
        return KernelFiles.read(LOADED).lines().anyMatch((NAME + " (enforce)")::equals)
                ? Optional.empty()
                : Optional.of("The AppArmor profile %s was unloaded. Running containers need a restart to get it back."
                        .formatted(NAME));
    }

    @Override
    public void apply() throws IOException {
        programs.pipe(TEXT, "apparmor_parser", "--replace", "--skip-cache");
    }

    @Override
    public String remedy() {
        return "Run 'apt install --reinstall apparmor'.";
    }
}
