package dev.covey.agent.platform.host;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the network interface of the default route: that of IPv4, or else that of IPv6. For one thread at a time. */
final class DefaultRouteInterface {
    private static final Duration CACHED_FOR = Duration.ofMinutes(1);
    private static final int MAX_TABLE_BYTES = 64 << 10;

    /** The destination and the mask are zero. The kernel lists the route with the lowest metric first. */
    private static final Pattern IPV4 = Pattern.compile("(?m)^([^\\s*]+)\t0{8}\t(?:\\S+\t){5}0{8}\t");

    /** The kernel's own unreachable default route is on the loopback interface. */
    private static final Pattern IPV6 = Pattern.compile("(?m)^0{32} 00 .* (?!lo$)(\\S+)$");

    private final Path proc;
    private String name = "";
    private long dueAt = Long.MIN_VALUE;

    DefaultRouteInterface(Path proc) {
        this.proc = proc;
    }

    /** Returns the interface's name; empty without a default route. {@code now} is in monotonic nanoseconds. */
    String name(long now) {
        if (now >= dueAt) {
            name = find("net/route", IPV4)
                    .or(() -> find("net/ipv6_route", IPV6))
                    .orElse("");
            dueAt = now + CACHED_FOR.toNanos();
        }
        return name;
    }

    private Optional<String> find(String table, Pattern route) {
        Matcher matcher = route.matcher(KernelFiles.read(proc.resolve(table), MAX_TABLE_BYTES));
        return matcher.find() ? Optional.of(matcher.group(1)) : Optional.empty();
    }
}
