package dev.covey.master.instances;

import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.model.FlavorSpec;
import dev.covey.model.ImageSpec;
import dev.covey.model.InstanceClass;
import dev.covey.model.InstanceSpec;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.LaunchSettings;
import dev.covey.model.NoStatus;
import dev.covey.model.PublishedPort;
import dev.covey.model.Resource;
import dev.covey.model.ResourceMeta;
import dev.covey.model.Type;
import dev.covey.model.WorkerInstanceSpec;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Creates a standalone instance, which is then scheduled on a worker.
 *
 * @param image id or name
 * @param flavor id or name
 * @param environment plain values by name
 * @param wish placement constraints; the node is an id or name
 * @param userData a script, or cloud-init configuration; empty for nothing
 */
public record CreateInstance(
        String name,
        String image,
        String flavor,
        boolean running,
        List<String> command,
        Map<String, Optional<String>> environment,
        List<PublishedPort> ports,
        InstanceSpec.Placement wish,
        InstanceClass instanceClass,
        InstanceAccessInput given,
        String userData,
        StoreSealer seals)
        implements Command {

    /** Copies what it is given. */
    public CreateInstance {
        command = List.copyOf(command);
        environment = Map.copyOf(environment);
        ports = List.copyOf(ports);
        InstanceAccessInput.userData(userData);
    }

    @Override
    public Kind kind() {
        return Kind.INSTANCE;
    }

    @Override
    public String verb() {
        return "create";
    }

    @Override
    public CommandPlan plan(CommandContext context) {
        Resource<ImageSpec, NoStatus> of = ImageChecks.requireComplete(context.resources(), image);
        Resource<FlavorSpec, NoStatus> size = context.resources().find(Type.FLAVOR, flavor);
        ResourceMeta meta = context.newMeta(name);
        Key key = new Key(Kind.INSTANCE, meta.id());
        LaunchSettings setting = setting(context.resources(), key);
        InstanceSpec spec =
                new WorkerInstanceSpec(
                        of.id(),
                        size.id(),
                        running,
                        command,
                        SealedEnvironment.changed(Map.of(), environment, key.specRow(), seals),
                        ports,
                        AffinityValidator.feasible(context.resources(), wish),
                        instanceClass,
                        setting);
        return CommandPlan.of(
                expecting(context, setting)
                        .expect(of.key().specRow(), of.revision())
                        .expect(size.key().specRow(), size.revision())
                        .create(meta, spec),
                key,
                "name %s, image %s, flavor %s".formatted(name, of.name(), size.name()));
    }

    /** Keeps concurrent creations from getting the same address or conflicting constraints. */
    private TransactionBuilder expecting(CommandContext context, LaunchSettings setting) {
        TransactionBuilder builder = context.newTransaction();
        if (!setting.network().isEmpty()) {
            builder.expectUnchanged(Key.specPrefix(Kind.INSTANCE))
                    .expectUnchanged(Key.specPrefix(Kind.NETWORK));
        } else if (!wish.together().isEmpty()) {
            builder.expectUnchanged(Key.specPrefix(Kind.INSTANCE));
        }
        return setting.keypair().isEmpty()
                ? builder
                : builder.expectUnchanged(Key.specPrefix(Kind.KEYPAIR));
    }

    private LaunchSettings setting(Resources resources, Key key) {
        LaunchSettings setting =
                given.setting(
                        resources,
                        Optional.of(userData)
                                .filter(text -> !text.isEmpty())
                                .map(text -> seals.seal(key.specRow(), text)));
        return setting.network().isEmpty()
                ? setting
                : setting.at(IpAddressAllocator.of(resources, setting.network()).next(key.id()));
    }

    /** Omits the environment. */
    @Override
    public String toString() {
        return "CreateInstance[" + name + "]";
    }
}
