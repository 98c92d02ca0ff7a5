package dev.covey.node.preflight;

import dev.covey.model.net.HostLiterals;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Set;

/** Derives a node's default name from the kernel's host name, without a DNS lookup. */
public final class KernelHostName {

    private static final String FALLBACK = "node";
    private static final Set<String> UNSET = Set.of("", "localhost", "none");
    private static final int MAX_LENGTH = 63;

    private KernelHostName() {}

    /** Returns a valid node name; {@code node} if the machine has no name of its own. */
    public static String nodeName() {
        try {
            byte[] name = Files.readAllBytes(Path.of("/proc/sys/kernel/hostname"));
            return nodeName(new String(name, StandardCharsets.UTF_8));
        } catch (IOException e) {
            return FALLBACK;
        }
    }

    /** Returns the first label as a DNS label. An IP address is kept whole, as 10-0-0-5. */
    static String nodeName(String hostName) {
        String fullName = hostName.strip().toLowerCase(Locale.ROOT);
        String label = HostLiterals.parse(fullName).isPresent() ? fullName : fullName.split("\\.", 2)[0];
        String plain = label.replaceAll("[^a-z0-9]+", "-").replaceFirst("^-", "");
        String name = plain.substring(0, Math.min(plain.length(), MAX_LENGTH)).replaceFirst("-$", "");
        return UNSET.contains(name) ? FALLBACK : name;
    }
}
