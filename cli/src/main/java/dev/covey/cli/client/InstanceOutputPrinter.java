package dev.covey.cli.client;

import dev.covey.cli.output.CellFormatter;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Base64;
import java.util.Optional;
import java.util.function.Consumer;
import tools.jackson.databind.JsonNode;

/** Streams an instance's output to the terminal. */
public record InstanceOutputPrinter(OutputStream output, OutputStream errors) {

    /**
     * Copies output until the command exits, and returns its exit code.
     *
     * @param begun receives the command id, which is needed to send input
     */
    public int copy(InputStream from, Consumer<String> begun) {
        try (EventStreamReader events = new EventStreamReader(from)) {
            for (var event = events.next(); event.isPresent(); event = events.next()) {
                Optional<Integer> code = handle(event.get(), begun);
                if (code.isPresent()) {
                    return code.get();
                }
            }
        } catch (IOException e) {
            throw broken(String.valueOf(e.getMessage()));
        }
        throw broken("the master closed the stream");
    }

    private Optional<Integer> handle(EventStreamReader.Event event, Consumer<String> begun) throws IOException {
        JsonNode item = event.item();
        switch (event.name()) {
            case "begun" -> begun.accept(item.path("id").asString(""));
            case "output" -> write(output, item);
            case "errors" -> write(errors, item);
            case "end" -> {
                return Optional.of(item.path("code").asInt(0));
            }
            case "failure" -> throw new CliException(ExitCode.FAILED, CellFormatter.text(item.path("why")));
            default -> {}
        }
        return Optional.empty();
    }

    private static void write(OutputStream to, JsonNode item) throws IOException {
        to.write(Base64.getDecoder().decode(item.path("data").asString("")));
        to.flush();
    }

    private static CliException broken(String why) {
        return new CliException(
                ExitCode.UNKNOWN, "The output was interrupted: %s. The command may still be running.".formatted(why));
    }
}
