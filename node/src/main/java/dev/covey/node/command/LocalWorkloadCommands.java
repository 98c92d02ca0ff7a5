package dev.covey.node.command;

import dev.covey.agent.guests.instances.InstanceException;
import dev.covey.agent.vpn.xray.CoreLoad;
import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.command.GlobalOptions;
import dev.covey.cli.output.OutputPrinter;
import dev.covey.cli.output.TableRow;
import dev.covey.model.json.Json;
import dev.covey.node.agent.LocalWorkloads;
import dev.covey.node.directory.DataDirectory;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.node.ObjectNode;

/** The commands that show and stop what takes this machine's resources. They need no master. */
final class LocalWorkloadCommands {
    private LocalWorkloadCommands() {}

    /** Adds the commands to {@code covey node}. */
    static CommandLine addTo(CommandLine node) {
        return node.addSubcommand(new Top()).addSubcommand(new Block()).addSubcommand(new Unblock());
    }

    abstract static class LocalCommand implements Runnable {
        @Mixin
        GlobalOptions options = new GlobalOptions();

        abstract void run(LocalWorkloads workloads, OutputPrinter output) throws InstanceException, IOException;

        @Override
        public void run() {
            DataDirectory directory = new DataDirectory(options.dataDirectory());
            try (var workloads = new LocalWorkloads(directory, NodeRunner.requireNode(directory))) {
                run(workloads, options.output());
            } catch (InstanceException | IOException e) {
                throw new CliException(ExitCode.FAILED, "Cannot reach this node's workloads. " + e.getMessage());
            }
        }
    }

    @Command(name = "top", description = "Shows who uses this machine's memory, disk and VPN connections.")
    static final class Top extends LocalCommand {
        @Override
        void run(LocalWorkloads workloads, OutputPrinter output) throws InstanceException {
            List<LocalWorkloads.InstanceUsage> instances = workloads.instances();
            Optional<CoreLoad> core = workloads.connections();
            ObjectNode answer = Json.tree(Map.of("items", instances));
            core.ifPresent(load -> answer.set("vpn", Json.tree(load)));
            output.list(answer, instances.stream().map(Top::row).toList(), "This node has no instances.");
            if (core.isPresent() && !output.isMachineReadable()) {
                output.lines(List.of(
                        "",
                        "The VPN core takes %d connections."
                                .formatted(core.get().capacity())));
                output.list(
                        answer,
                        core.get().largest().stream()
                                .map(each -> new TableRow()
                                        .text("CLIENT", each.client())
                                        .text("CONNECTIONS", String.valueOf(each.connections())))
                                .toList(),
                        "It has none.");
            }
        }

        private static TableRow row(LocalWorkloads.InstanceUsage one) {
            return new TableRow()
                    .text("INSTANCE", one.name())
                    .text("STATE", one.state())
                    .text("MEMORY", (one.memoryBytes() >> 20) + " MiB")
                    .text("THREADS", String.valueOf(one.threads()))
                    .text(
                            "DISK",
                            one.diskBytes().map(bytes -> (bytes >> 20) + " MiB").orElse(""))
                    .text("FILES", one.files().map(String::valueOf).orElse(""));
        }
    }

    /** An instance or a VPN user. */
    static final class Target {
        @Parameters(paramLabel = "INSTANCE", arity = "0..1", description = "The name of an instance on this machine.")
        @Nullable
        String instance;

        @Option(names = "--user", paramLabel = "NUMBER", description = "A VPN user's number from 'covey node top'.")
        @Nullable
        Long user;

        String key(LocalWorkloads workloads) {
            if (instance != null && user == null) {
                return workloads.instanceKey(instance);
            }
            if (user != null && instance == null) {
                return LocalWorkloads.userKey(user);
            }
            throw new CliException(ExitCode.USAGE, "Give either an instance or --user.");
        }
    }

    @Command(
            name = "block",
            description = "Kills an instance or cuts off a VPN user on this machine, without a master.")
    static final class Block extends LocalCommand {
        @Mixin
        Target target = new Target();

        @Override
        void run(LocalWorkloads workloads, OutputPrinter output) throws InstanceException, IOException {
            workloads.block(target.key(workloads));
            output.done(
                    Json.object().put("blocked", true),
                    "Blocked on this machine, also across reboots. 'covey node unblock' undoes that.");
        }
    }

    @Command(name = "unblock", description = "Undoes 'covey node block' on this machine.")
    static final class Unblock extends LocalCommand {
        @Mixin
        Target target = new Target();

        @Override
        void run(LocalWorkloads workloads, OutputPrinter output) throws IOException {
            workloads.unblock(target.key(workloads));
            output.done(Json.object().put("blocked", false), "No longer blocked on this machine.");
        }
    }
}
