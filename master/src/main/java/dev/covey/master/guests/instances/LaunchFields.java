package dev.covey.master.guests.instances;

import dev.covey.master.platform.api.ViewContext;
import dev.covey.model.FlattenedFields;
import dev.covey.model.Type;
import dev.covey.model.guests.ContainerProcess;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.InstanceSpec;
import dev.covey.model.guests.LaunchSettings;
import dev.covey.model.guests.SecretBinding;
import dev.covey.model.guests.WorkerInstanceSpec;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.stream.Collectors;

/**
 * The API fields that instances and elastic clusters share.
 *
 * @param backendNetwork The network that it is in; empty for none.
 * @param keypair Keypair that can log in; empty for none.
 * @param userData Whether it has user data.
 * @param secrets Names of secrets by the variable or the file that holds them.
 */
public record LaunchFields(
        String image,
        String imageName,
        String flavor,
        String flavorName,
        String backendNetwork,
        String keypair,
        boolean userData,
        List<String> capabilities,
        int maxProcesses,
        List<String> droppedCapabilities,
        @FlattenedFields ContainerProcess process,
        List<String> command,
        List<String> environment,
        Map<String, String> secrets,
        String zone) {
    /** Reads them from an instance or from an elastic cluster's template. */
    public static LaunchFields of(InstanceSpec spec, ViewContext context) {
        LaunchSettings setting = spec.setting();
        // A cloud server's specification holds the cloud's own names.
        BiFunction<Type<?, ?>, String, String> name = (type, id) -> spec.runsInCloud() ? id : context.name(type, id);
        return new LaunchFields(
                spec.image(),
                name.apply(GuestKinds.IMAGE, spec.image()),
                spec.flavor(),
                name.apply(GuestKinds.FLAVOR, spec.flavor()),
                name.apply(GuestKinds.NETWORK, setting.network()),
                name.apply(GuestKinds.KEYPAIR, setting.keypair()),
                setting.userData().isPresent(),
                setting.privileges().capabilities(),
                setting.privileges().maxProcesses(),
                setting.privileges().droppedCapabilities(),
                setting.process(),
                spec.onWorker().map(WorkerInstanceSpec::command).orElse(List.of()),
                spec.onWorker().stream()
                        .flatMap(each -> each.environment().keySet().stream())
                        .sorted()
                        .toList(),
                setting.secrets().stream()
                        .collect(Collectors.toMap(
                                SecretBinding::target, each -> context.name(GuestKinds.SECRET, each.secret()))),
                spec.onWorker().map(each -> each.placement().zone()).orElse(""));
    }
}
