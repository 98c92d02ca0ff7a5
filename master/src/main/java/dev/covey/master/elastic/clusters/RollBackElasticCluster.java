package dev.covey.master.elastic.clusters;

import dev.covey.master.elastic.control.ClusterVersion;
import dev.covey.master.elastic.control.VersionHistory;
import dev.covey.master.elastic.settings.InstanceTemplate;
import dev.covey.master.elastic.settings.RolloutOverride;
import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.master.platform.command.LabelPatch;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.elastic.ElasticSpec;
import dev.covey.model.elastic.ElasticSpec.ListenerSpec.Protocol;
import dev.covey.model.elastic.ProjectSpec;
import dev.covey.model.guests.InstanceSpec;
import dev.covey.model.json.Json;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import tools.jackson.databind.node.ObjectNode;

/**
 * Rolls out an earlier version of an elastic cluster again, as a new version. It is planned as an ordinary update, so
 * it passes the same checks. Secrets keep their present values.
 *
 * @param cluster id
 * @param operation id that the operation will have
 * @param version empty for the last healthy version before the current one
 */
public record RollBackElasticCluster(
        String cluster, OptionalLong revision, String operation, Optional<Integer> version, StoreSealer seals)
        implements Command {
    @Override
    public Kind kind() {
        return CoreKinds.CLUSTER;
    }

    @Override
    public String verb() {
        return "rollback";
    }

    @Override
    public CommandPlan plan(CommandContext context) {
        ElasticSpec current = ElasticSpec.of(
                        context.resources().require(CoreKinds.CLUSTER, cluster).spec())
                .orElseThrow();
        ProjectSpec.owning(context.resources(), cluster).ifPresent(project -> {
            throw ChangeElasticCluster.ownedBy(
                    context.resources().require(CoreKinds.CLUSTER, cluster).name(), project.name());
        });
        ClusterVersion target = new VersionHistory(context.resources().view(), cluster)
                .list().stream()
                        .filter(each -> version.map(number -> number == each.number())
                                .orElse(each.healthy() && each.number() < current.version()))
                        .findFirst()
                        .orElseThrow(() -> CommandPreconditions.conflict(
                                "no_version",
                                version.map(number -> "The %s keeps no version %d."
                                                        .formatted(
                                                                current.shape().noun(), number))
                                                .orElse("No earlier version has been healthy.")
                                        + " See 'covey %s history'."
                                                .formatted(current.shape().noun())));
        return new ChangeElasticCluster(
                        cluster,
                        revision,
                        operation,
                        Optional.empty(),
                        patch(current, target),
                        LabelPatch.UNCHANGED,
                        seals)
                .plan(context, Optional.of(target.number()));
    }

    private ObjectNode patch(ElasticSpec current, ClusterVersion target) {
        String row = new Key(CoreKinds.CLUSTER, cluster).specRow();
        InstanceSpec member = target.member();
        ObjectNode patch = Json.tree(InstanceTemplate.of(current.rolledBack(target.number(), member)))
                .put(
                        "userData",
                        member.setting()
                                .userData()
                                .map(value -> seals.open(row, value))
                                .orElse(""));
        ObjectNode environment = patch.putObject("environment");
        ObjectNode secrets = patch.putObject("secrets");
        current.member().onWorker().ifPresent(now -> now.environment().keySet().forEach(environment::putNull));
        current.member().setting().secrets().forEach(now -> secrets.putNull(now.target()));
        target.secrets().forEach(secrets::put);
        member.onWorker().ifPresent(then -> {
            then.environment().forEach((name, value) -> environment.put(name, seals.open(row, value)));
            then.options().size().ifPresent(size -> patch.setAll(Json.tree(size)));
            patch.put("instancePort", target.instancePort());
        });
        // An earlier version must not hide the data of today.
        patch.remove(List.of("volumes", "stateful", "together", "protect"));
        // Host ports belong to a version, and may have taken the place of the load balancers' port.
        boolean otherHostPorts = !patch.path("hostPorts")
                .equals(Json.tree(InstanceTemplate.of(current)).path("hostPorts"));
        if (otherHostPorts && (current.listener().port() == 0 || target.port() == 0)) {
            patch.put("port", target.port());
        } else if (current.listener().port() == 0 || target.instancePort() == 0) {
            patch.remove("instancePort");
        }
        if (current.listener().protocol() == Protocol.HTTP
                && patch.path("port").asInt(current.listener().port()) != 0) {
            target.healthCheck()
                    .ifPresent(check -> patch.put("healthPath", check.healthPath())
                            .put("healthHost", check.healthHost())
                            .put("healthStatus", check.healthStatus()));
        }
        patch.putObject(RolloutOverride.FIELD).put("mode", "rolling");
        return patch;
    }
}
