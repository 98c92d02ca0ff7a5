package dev.covey.agent.guests.qemu;

import dev.covey.agent.guests.instances.InstanceException;
import dev.covey.agent.guests.instances.InstanceOperations;
import dev.covey.agent.guests.volumes.RootDiskExporter;
import dev.covey.agent.platform.requests.NodeReplyStream;
import dev.covey.agent.platform.requests.TaskOutput;
import dev.covey.model.json.Json;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.wire.v1.Pull;
import dev.covey.wire.v1.ReadLog;
import dev.covey.wire.v1.RunCommand;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import tools.jackson.databind.JsonNode;

/** Reads the serial console's log of virtual machines, and runs commands through their guest agent. */
public record MachineOperations(QemuEngine engine, RootDiskExporter disks) implements InstanceOperations {

    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);
    private static final int CHUNK_BYTES = 16 << 10;

    @Override
    public void readLog(String instance, ReadLog what, TaskOutput out) throws InstanceException {
        try {
            QemuMachine machine = engine.existing(instance);
            long end = machine.sizeOf(QemuEngine.SERIAL_LOG);
            long start = Math.max(0, end - QemuEngine.KEPT_LOG_BYTES);
            long position = end
                    - lastLines(machine.read(QemuEngine.SERIAL_LOG, start, (int) (end - start)), what.getLines())
                            .length;
            out.begun();
            while (position < end || (what.getFollow() && !out.isDisconnected() && engine.has(instance))) {
                byte[] more = machine.read(QemuEngine.SERIAL_LOG, position, CHUNK_BYTES);
                position += more.length;
                if (more.length > 0) {
                    out.output(more);
                } else {
                    TaskRunner.pause(POLL_INTERVAL);
                    end = 0;
                    position = Math.min(position, machine.sizeOf(QemuEngine.SERIAL_LOG)); // it was trimmed
                }
            }
        } catch (IOException e) {
            throw new InstanceException(e);
        }
    }

    private static byte[] lastLines(byte[] log, int lines) {
        int start = log.length;
        int found = 0;
        while (start > 0 && found < lines) {
            start--;
            if (start > 0 && log[start - 1] == '\n') {
                found++;
            }
        }
        return Arrays.copyOfRange(log, start, log.length);
    }

    /** The guest agent has no terminal and no input, and returns the output when the command ends. */
    @Override
    public int run(String instance, RunCommand what, Input in, TaskOutput out) throws InstanceException {
        List<String> command = what.getCommandList();
        if (command.equals(List.of("/bin/sh"))) {
            throw new InstanceException(
                    "A virtual machine runs commands without input. For a shell, use 'covey" + " instance console'.");
        }
        try {
            QemuMachine machine = engine.existing(instance);
            long pid = ask(
                            machine,
                            "guest-exec",
                            "path",
                            command.getFirst(),
                            "arg",
                            command.subList(1, command.size()),
                            "capture-output",
                            true)
                    .path("pid")
                    .asLong(0);
            out.begun();
            JsonNode status = Json.object();
            while (!status.path("exited").asBoolean(false) && !out.isDisconnected()) {
                TaskRunner.pause(POLL_INTERVAL);
                status = ask(machine, "guest-exec-status", "pid", pid);
            }
            byte[] output = decoded(status.path("out-data"), what.hasTerminal());
            byte[] errors = decoded(status.path("err-data"), what.hasTerminal());
            for (int from = 0; from < output.length; from += CHUNK_BYTES) {
                out.output(Arrays.copyOfRange(output, from, Math.min(output.length, from + CHUNK_BYTES)));
            }
            out.errors(Arrays.copyOf(errors, Math.min(errors.length, CHUNK_BYTES)));
            return status.has("signal")
                    ? 128 + status.path("signal").asInt(0)
                    : status.path("exitcode").asInt(0);
        } catch (IOException | IllegalArgumentException e) {
            throw new InstanceException(e);
        }
    }

    /** The caller's terminal is in raw mode, where a line feed does not return the cursor. */
    private static byte[] decoded(JsonNode base64, boolean terminal) {
        byte[] bytes = Base64.getDecoder().decode(base64.asString(""));
        return terminal
                ? new String(bytes, StandardCharsets.ISO_8859_1)
                        .replace("\n", "\r\n")
                        .getBytes(StandardCharsets.ISO_8859_1)
                : bytes;
    }

    private static JsonNode ask(QemuMachine machine, String command, Object... arguments) throws IOException {
        try (QmpSession agent = machine.agent()
                .open()
                .orElseThrow(() -> new IOException("No guest agent answers in the virtual machine."
                        + " Install qemu-guest-agent in it, or use"
                        + " 'covey instance console'."))) {
            return agent.run(command, arguments);
        }
    }

    @Override
    public void save(String instance, OutputStream to) throws InstanceException {
        try {
            disks.write(instance, to);
        } catch (IOException e) {
            throw new InstanceException(e);
        }
    }

    @Override
    public void pull(Pull what, Path scratch, NodeReplyStream out) throws InstanceException {
        throw new InstanceException("Only a container engine pulls images from a registry.");
    }
}
