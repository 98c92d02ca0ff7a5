package dev.covey.master.elastic.clusters;

import dev.covey.master.platform.requests.NodeRequestBroker;
import dev.covey.model.ProblemException;
import dev.covey.wire.request.MessageBytes;
import dev.covey.wire.v1.NodeReply;
import dev.covey.wire.v1.NodeRequest;
import dev.covey.wire.v1.ReadLog;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Reads the end of an instance's output from its worker, which keeps it after the container is deleted. */
public record LogTail(NodeRequestBroker broker) {

    private static final int LINES = 20;
    private static final int MAX_LINE = 300;
    private static final int MAX_CHARACTERS = 64 << 10;
    private static final int MAX_REPLIES = 1_000;
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    /** Returns the last lines, or one that says why they are missing. Blocks. */
    public List<String> lastLines(String node, String instance, int version) throws InterruptedException {
        if (node.isEmpty()) {
            return List.of();
        }
        NodeRequest.Builder request = NodeRequest.newBuilder()
                .setInstance(instance)
                .setReadLog(ReadLog.newBuilder().setLines(LINES).setVersion(version));
        try (NodeRequestBroker.ActiveRequest reading = broker.ask(node, request)) {
            List<String> lines =
                    read(reading).lines().filter(line -> !line.isBlank()).toList();
            return lines.stream()
                    .skip(Math.max(0, lines.size() - LINES))
                    .map(LogTail::printable)
                    .toList();
        } catch (ProblemException e) {
            return List.of("Its output is unavailable. " + e.problem().message());
        }
    }

    private static String read(NodeRequestBroker.ActiveRequest reading) throws InterruptedException {
        StringBuilder text = new StringBuilder();
        Optional<NodeReply> next = Optional.of(reading.first());
        for (int i = 0;
                i < MAX_REPLIES
                        && next.filter(r -> !r.hasExitCode() && !r.hasFailure()).isPresent();
                i++) {
            NodeReply reply = next.orElseThrow();
            text.append(StandardCharsets.UTF_8.decode(
                    MessageBytes.of(reply.hasErrors() ? reply.getErrors() : reply.getOutput())));
            text.delete(0, Math.max(0, text.length() - MAX_CHARACTERS));
            next = reading.stream().next(TIMEOUT);
        }
        return text.toString();
    }

    private static String printable(String line) {
        StringBuilder shown = new StringBuilder("| ");
        line.codePoints().limit(MAX_LINE).forEach(c -> shown.appendCodePoint(Character.isISOControl(c) ? ' ' : c));
        return shown.toString();
    }
}
