package dev.covey.cli.disks;

import dev.covey.cli.api.Api;
import dev.covey.cli.client.ApiClient;
import dev.covey.cli.client.ApiReply;
import dev.covey.cli.client.CliException;
import dev.covey.cli.client.CommandWaiter;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.output.CellFormatter;
import dev.covey.model.guests.GuestInterface;
import dev.covey.runtime.task.CloseStack;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Copies the disks of a Proxmox machine, and creates its stopped instance. It can be repeated after a failure. Blocks.
 */
public record ProxmoxImport(ApiClient client, CommandWaiter waiter, ProxmoxSource source, ProxmoxPlan plan) {

    private static final String SELF = "/v1/clusters/self";
    private static final String VOLUME_INCOMPLETE = "volume_incomplete";

    /** The size of OVMF_VARS_4M.fd. Proxmox's storage pads it. */
    private static final int FIRMWARE_VARIABLES_BYTES = 528 << 10;

    /** Returns the name of a worker that can run the machine, or throws with what each one lacks. */
    public String worker(Optional<String> wanted) {
        List<Api.Node> nodes = wanted.map(
                        name -> List.of(Api.Node.of(client.get(SELF + "/nodes/" + ApiClient.encodeSegment(name)))))
                .orElseGet(() -> Api.NodeList.of(client.list(SELF + "/nodes")).items());
        List<Api.Node> workers = nodes.stream()
                .filter(node -> wanted.isPresent() || node.roles().contains("worker"))
                .toList();
        return workers.stream()
                .filter(node -> lack(node).isEmpty())
                .map(Api.Node::name)
                .findFirst()
                .orElseThrow(() -> new CliException(
                        ExitCode.CONFLICT,
                        (workers.isEmpty() ? "The cluster has no worker." : "No worker can run this machine. ")
                                + workers.stream()
                                        .limit(5)
                                        .map(node -> "'%s' %s"
                                                .formatted(
                                                        CellFormatter.text(node.name()),
                                                        lack(node).orElseThrow()))
                                        .collect(Collectors.joining(" "))));
    }

    private Optional<String> lack(Api.Node node) {
        if (!node.status().state().equals("Ready") || !node.availability().equals("active")) {
            return Optional.of("is not in service.");
        }
        boolean uefi = plan.request("any").firmware().equals("uefi");
        if (node.machines().accelerator().isEmpty() || (uefi && !node.machines().uefi())) {
            return Optional.of("lacks QEMU or its firmware: run 'covey node prepare NODE --for machines'.");
        }
        return plan.cards().stream()
                .map(GuestInterface::bridge)
                .filter(bridge ->
                        !bridge.isEmpty() && !node.machines().bridges().contains(bridge))
                .findFirst()
                .map("has no bridge %1$s: create it, or name another with --bridge %1$s=BRIDGE."::formatted);
    }

    /** Returns the new instance. */
    public ApiReply run(String name, String worker, @Nullable String pool) {
        source.requireStopped();
        if (Api.InstanceList.of(client.list(SELF + "/instances")).items().stream()
                .anyMatch(each -> each.name().equals(name))) {
            throw new CliException(
                    ExitCode.CONFLICT,
                    "There is an instance '%s' already. Choose another name with --name."
                            .formatted(CellFormatter.safe(name)));
        }
        Api.CreateInstanceRequest request = plan.request(name);
        Optional<byte[]> variables = plan.firmwareVariables().map(this::readVariables);
        try (CloseStack disks = new CloseStack()) {
            // All disks are open before the first is copied, so that they are from one moment.
            List<OpenDisk> open = plan.disks().stream()
                    .map(disk -> disks.add(new OpenDisk(source.locate(disk))))
                    .toList();
            List<DiskUpload> uploads = IntStream.range(0, open.size())
                    .mapToObj(i -> new DiskUpload(
                            client,
                            waiter,
                            open.get(i),
                            new Api.BeginUploadRequest()
                                    .name(ProxmoxPlan.volumeName(
                                            name, plan.disks().get(i)))
                                    .node(worker)
                                    .pool(pool)))
                    .toList();
            checkRequest(request);
            uploads.forEach(DiskUpload::copy);
            source.requireStopped();
            uploads.forEach(upload -> upload.finish(variables.filter(_ -> upload.equals(uploads.getFirst()))));
        }
        return client.post(SELF + "/instances", request);
    }

    private byte[] readVariables(ProxmoxDisk disk) {
        try (OpenDisk open = new OpenDisk(source.locate(disk))) {
            if (open.bytes() < FIRMWARE_VARIABLES_BYTES) {
                throw new CliException(ExitCode.USAGE, "The disk efidisk0 is too small to hold UEFI variables.");
            }
            return Arrays.copyOf(open.read(0), FIRMWARE_VARIABLES_BYTES);
        }
    }

    /** Finds a refusal before hours of copying. The masters look at the volumes last, and refuse those for now. */
    private void checkRequest(Api.CreateInstanceRequest request) {
        try {
            Api.Plan planned = Api.Plan.of(client.post(SELF + "/instances?plan=true", request));
            if (planned.hasRefusal() && !planned.refusal().code().equals(VOLUME_INCOMPLETE)) {
                throw new CliException(
                        ExitCode.CONFLICT, CellFormatter.text(planned.refusal().detail()));
            }
        } catch (CliException e) {
            if (!e.code().equals(VOLUME_INCOMPLETE)) {
                throw e;
            }
        }
    }
}
