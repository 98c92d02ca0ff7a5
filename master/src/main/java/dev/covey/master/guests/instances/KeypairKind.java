package dev.covey.master.guests.instances;

import dev.covey.master.platform.api.AccessLevel;
import dev.covey.master.platform.api.ResourceHeader;
import dev.covey.master.platform.kinds.ResourceKind;
import dev.covey.master.platform.kinds.ResourceSettings;
import dev.covey.model.FlattenedFields;
import dev.covey.model.KindDescription.Column;
import dev.covey.model.NoStatus;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.KeypairSpec;

/** SSH keys for logging in to instances. */
public final class KeypairKind {

    private KeypairKind() {}

    /** Returns the declaration. */
    public static ResourceKind<KeypairSpec, NoStatus> declare() {
        return ResourceKind.of(
                        GuestKinds.KEYPAIR,
                        KeypairView.class,
                        (resource, spec, _) -> new KeypairView(ResourceHeader.of(resource), spec))
                .writtenBy(AccessLevel.OPERATOR)
                .settings(ResourceSettings.of(KeypairSpec.class))
                .delete("Deletes a keypair that no instance uses.")
                .columns("Manages SSH keys for instances.", Column.of("Public key", "publicKey"));
    }

    /** An SSH keypair as the API returns it. */
    public record KeypairView(
            @FlattenedFields ResourceHeader header,
            @FlattenedFields KeypairSpec spec) {}
}
