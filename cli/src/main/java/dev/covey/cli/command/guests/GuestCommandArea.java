package dev.covey.cli.command.guests;

import dev.covey.cli.command.CommandArea;
import dev.covey.cli.command.CommandRegistry;
import dev.covey.cli.command.HelpSection;
import java.time.InstantSource;

/** The commands for containers and virtual machines. */
public final class GuestCommandArea implements CommandArea {

    @Override
    public void addTo(CommandRegistry registry, InstantSource clock) {
        registry.listIn(HelpSection.INSTANCES, "instance image volume snapshot pool flavor network keypair secret");
        registry.group("instance", () -> new InstanceCommands(clock));
        registry.hook("instance create", () -> new InstanceWrites.Create(clock));
        registry.hook("instance update", () -> new InstanceWrites.Update(clock));
        registry.hook("instance delete", () -> new InstanceDeletion());
        registry.group("image", () -> new ImageCommands(clock));
        registry.group("volume", () -> new VolumeCommands(clock));
        registry.hook("volume create", () -> new VolumeWaiter(clock));
        registry.hook("volume update", () -> new VolumeWaiter(clock));
        registry.group("snapshot", () -> new SnapshotCommands(clock));
        registry.group("pool", () -> new PoolCommands(clock));
        registry.group("flavor", () -> new FlavorCommands());
        registry.hook("secret create", () -> new SecretWrites.Create());
        registry.hook("secret update", () -> new SecretWrites.Update());
        registry.hook("secret rotate", () -> new SecretWrites.Rotate());
        registry.nest("backup", () -> new BackupListCommand());
        registry.nest("backup", () -> new RepositoryCommands());
        registry.nest("backup", () -> new InstanceBackupCommands(clock));
    }
}
