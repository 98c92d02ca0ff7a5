package dev.covey.agent.guests.volumes;

import java.util.regex.Pattern;

/**
 * Names the files that hold a guest's keys, user data or identity, and so belong in no image. The list follows
 * virt-sysprep(1). Paths have no leading slash.
 */
public final class IdentityFiles {

    private static final Pattern HOST_KEY = Pattern.compile("etc/ssh/ssh_host_[^/]*");

    private static final Pattern REMOVED = Pattern.compile(
            "(" + HOST_KEY.pattern() + "|(.*/)?\\.ssh|etc/dropbear/.*_key|(root|home/[^/]+)/\\.[a-z_]*_history"
                    + "|var/lib/covey/user-data[^/]*|var/lib/cloud/(seed/nocloud|instances?|data|sem)|run/cloud-init"
                    + "|var/log/cloud-init[^/]*|var/log/journal/[^/]+"
                    + "|var/lib/systemd/(random-seed|credential\\.secret)|var/lib/urandom/random-seed"
                    + "|run/secrets|run/\\.containerenv)(/.*)?",
            Pattern.DOTALL);

    private IdentityFiles() {}

    /** Whether a file is left out. All that is below such a directory is left out, too. */
    public static boolean isRemoved(String path) {
        return REMOVED.matcher(path).matches();
    }

    /** Whether a file is kept without its content, which tells the next system to fill it. */
    public static boolean isEmptied(String path) {
        return path.equals("etc/machine-id") || path.equals("var/lib/dbus/machine-id");
    }

    /** Whether a file is a host key of OpenSSH. */
    public static boolean isHostKey(String path) {
        return HOST_KEY.matcher(path).matches();
    }
}
