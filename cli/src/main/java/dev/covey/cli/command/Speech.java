package dev.covey.cli.command;

import dev.covey.cli.client.EventStream;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.client.Refusal;
import dev.covey.cli.output.Cells;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Base64;
import java.util.Optional;
import java.util.function.Consumer;
import tools.jackson.databind.JsonNode;

/** Streams an instance's output to the terminal. */
record Speech(OutputStream output, OutputStream errors) {

    /**
     * Copies output until the command exits, and returns its exit code.
     *
     * @param begun receives the command id, which is needed to send input
     */
    int pass(InputStream from, Consumer<String> begun) {
        try (EventStream events = new EventStream(from)) {
            for (var event = events.next(); event.isPresent(); event = events.next()) {
                Optional<Integer> code = hear(event.get(), begun);
                if (code.isPresent()) {
                    return code.get();
                }
            }
        } catch (IOException e) {
            throw broken(String.valueOf(e.getMessage()));
        }
        throw broken("the master closed the stream");
    }

    private Optional<Integer> hear(EventStream.Event event, Consumer<String> begun)
            throws IOException {
        JsonNode item = event.item();
        switch (event.name()) {
            case "begun" -> begun.accept(item.path("id").asString(""));
            case "output" -> write(output, item);
            case "errors" -> write(errors, item);
            case "end" -> {
                return Optional.of(item.path("code").asInt(0));
            }
            case "failure" -> throw new Refusal(ExitCode.FAILED, Cells.text(item.path("why")));
            default -> {}
        }
        return Optional.empty();
    }

    private static void write(OutputStream to, JsonNode item) throws IOException {
        to.write(Base64.getDecoder().decode(item.path("data").asString("")));
        to.flush();
    }

    private static Refusal broken(String why) {
        return new Refusal(
                ExitCode.UNKNOWN,
                "The output was interrupted: %s. The command may still be running.".formatted(why));
    }
}
