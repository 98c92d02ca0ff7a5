package dev.covey.model.guests;

import dev.covey.model.Copyable;
import dev.covey.model.FieldChecks;
import dev.covey.model.SealedSecret;
import java.util.List;
import java.util.Optional;

/** An instance that runs as a server in a cloud. Its image and user data decide what it runs. */
@Copyable
public record CloudServerSpec(
        String image,
        String flavor,
        boolean running,
        List<PublishedPort> ports,
        Optional<Owner> owner,
        LaunchSettings setting)
        implements InstanceSpec, CloudServerSpecBuilder.With {

    private static final int MAX_NAME_LENGTH = 255;

    /** Creates the template of an elastic cluster's servers. */
    public CloudServerSpec(String image, String flavor, LaunchSettings setting) {
        this(image, flavor, true, List.of(), Optional.empty(), setting);
    }

    public CloudServerSpec {
        FieldChecks.require(setting.runsInCloud(), "cloud", "is required.");
        FieldChecks.text("image", image, 1, MAX_NAME_LENGTH);
        FieldChecks.text("flavor", flavor, 1, MAX_NAME_LENGTH);
        ports = List.copyOf(ports);
    }

    @Override
    public CloudServerSpec running(boolean now) {
        return withRunning(now);
    }

    /** Returns a running copy with other user data. */
    public CloudServerSpec started(SealedSecret userData) {
        return with().running(true).setting(setting.with(userData)).build();
    }

    @Override
    public CloudServerSpec ownedBy(Owner cluster, PublishedPort port, String address) {
        return new CloudServerSpec(image, flavor, running, List.of(port), Optional.of(cluster), setting.at(address));
    }
}
