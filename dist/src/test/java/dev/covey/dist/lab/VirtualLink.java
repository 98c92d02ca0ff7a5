package dev.covey.dist.lab;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** What joins a host to the switch, with the network that the host sets up when it boots. */
final class VirtualLink {

    private final String net;
    private final String sw;
    private final int number;
    private final List<String> addresses = new ArrayList<>();
    private Optional<Process> line = Optional.empty();
    private final List<String> routes = new ArrayList<>(List.of("default via 10.77.0.254"));

    VirtualLink(String lab, int number) {
        this.net = lab + "-" + number;
        this.sw = switchOf(lab);
        this.number = number;
        addresses.add("10.77.0." + number + "/24");
    }

    static String switchOf(String lab) {
        return lab + "-sw";
    }

    String net() {
        return net;
    }

    /** A network that knows of nothing that happened before. */
    void build() {
        String port = "p" + number;
        ShellRunner.must("ip", "netns", "add", net);
        ip(net, "link add eth0 type veth peer name " + port + " netns " + sw);
        ip(sw, "link set " + port + " master br0 up");
        addresses.forEach(address -> ip(net, "addr add " + address + " dev eth0"));
        plug();
    }

    void address(String address) {
        addresses.add(address);
        ip(net, "addr add " + address + " dev eth0");
    }

    void route(String route) {
        routes.add(route);
        ip(net, "route replace " + route);
    }

    void plug() {
        ip(net, "link set eth0 up");
        routes.forEach(route -> ip(net, "route replace " + route));
    }

    /** Puts the host so far from the switch, one way. What this starts ends with the host. */
    void lengthen(Duration oneWay) {
        List<String> ends = List.of("h" + number, "s" + number);
        ends.forEach(end -> ip(sw, "tuntap add mode tap " + end));
        ip(sw, "link add b" + number + " type bridge");
        ip(sw, "link set b%d up".formatted(number));
        ip(sw, "link set p%1$d master b%1$d".formatted(number));
        ip(sw, "link set h%1$d master b%1$d up".formatted(number));
        ip(sw, "link set s" + number + " master br0 up");
        List<String> command = new ArrayList<>(List.of("ip", "netns", "exec", sw));
        command.addAll(List.of(System.getProperty("java.home") + "/bin/java", "-Xmx64m"));
        command.addAll(
                List.of(
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "--enable-native-access=ALL-UNNAMED",
                        "-cp"));
        command.addAll(List.of(System.getProperty("java.class.path"), LinkDelay.class.getName()));
        command.addAll(ends);
        command.add(String.valueOf(oneWay.toNanos() / 1_000));
        try {
            line = Optional.of(new ProcessBuilder(command).inheritIO().start());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The opposite of {@link #lengthen}. */
    void shorten() {
        line.ifPresent(
                process -> {
                    process.destroyForcibly();
                    ip(sw, "link set p" + number + " master br0");
                    for (String device : List.of("h", "s", "b")) {
                        ip(sw, "link del " + device + number);
                    }
                });
        line = Optional.empty();
    }

    void unplug() {
        ip(net, "link set eth0 down");
    }

    /** From now on the others hear nothing of the host, not even that its connections end. */
    void cut() {
        ShellRunner.may("ip", "-n", net, "link", "del", "eth0");
    }

    void remove() {
        line.ifPresent(Process::destroyForcibly);
        ShellRunner.may("ip", "netns", "del", net);
    }

    private static void ip(String net, String command) {
        List<String> all = new ArrayList<>(List.of("ip", "-n", net));
        all.addAll(List.of(command.split(" ")));
        ShellRunner.must(all.toArray(String[]::new));
    }
}
