package dev.covey.model;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * An instance that runs as a container on a worker.
 *
 * @param command the program and its arguments; empty for the image's default
 * @param environment variables, whose values may be secrets
 * @param wish placement constraints
 * @param kind what happens to the container when its worker is lost
 */
public record WorkerInstanceSpec(
        String image,
        String flavor,
        boolean running,
        List<String> command,
        Map<String, SealedSecret> environment,
        List<PublishedPort> ports,
        Placement wish,
        InstanceClass kind,
        Optional<Owner> owner,
        LaunchSettings setting)
        implements InstanceSpec {

    static final int MAX_TEXT_LENGTH = 4096;
    private static final int MAX_ENTRIES = 64;
    private static final int MAX_PORTS = 32;

    /** Creates a container without an owner. */
    public WorkerInstanceSpec(
            String image,
            String flavor,
            boolean running,
            List<String> command,
            Map<String, SealedSecret> environment,
            List<PublishedPort> ports,
            Placement placement,
            InstanceClass kind,
            LaunchSettings setting) {
        this(
                image,
                flavor,
                running,
                command,
                environment,
                ports,
                placement,
                kind,
                Optional.empty(),
                setting);
    }

    public WorkerInstanceSpec {
        FieldChecks.that(!setting.runsInCloud(), "cloud", "none for a container", setting.cloud());
        FieldChecks.id("image", image);
        FieldChecks.id("flavor", flavor);
        command = List.copyOf(command);
        FieldChecks.maxCount("command", command.size(), MAX_ENTRIES);
        command.forEach(
                word ->
                        FieldChecks.that(
                                InstanceSpec.isText(word),
                                "command",
                                "arguments of at most 4096 characters without NUL",
                                "another"));
        environment = Map.copyOf(environment);
        FieldChecks.maxCount("environment", environment.size(), MAX_ENTRIES);
        for (String name : environment.keySet()) {
            boolean plain = name.matches("[A-Za-z_][A-Za-z0-9_]{0,127}");
            FieldChecks.that(plain, "environment", "names of letters, digits and _", name);
        }
        ports = List.copyOf(ports);
        FieldChecks.maxCount("ports", ports.size(), MAX_PORTS);
        FieldChecks.that(
                ports.stream().map(PublishedPort::outside).distinct().count() == ports.size(),
                "ports",
                "unique worker ports",
                "a duplicate");
    }

    @Override
    public WorkerInstanceSpec running(boolean now) {
        return new WorkerInstanceSpec(
                image, flavor, now, command, environment, ports, wish, kind, owner, setting);
    }

    /** Returns a running copy with an additional variable. */
    public WorkerInstanceSpec started(String variable, SealedSecret value) {
        Map<String, SealedSecret> more = new HashMap<>(environment);
        more.put(variable, value);
        return new WorkerInstanceSpec(
                image, flavor, true, command, more, ports, wish, kind, owner, setting);
    }

    @Override
    public WorkerInstanceSpec ownedBy(Owner cluster, PublishedPort port, String address) {
        return new WorkerInstanceSpec(
                image,
                flavor,
                running,
                command,
                environment,
                List.of(port),
                wish,
                kind,
                Optional.of(cluster),
                setting.at(address));
    }
}
