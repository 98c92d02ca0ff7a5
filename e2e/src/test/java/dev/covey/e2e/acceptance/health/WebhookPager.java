package dev.covey.e2e.acceptance.health;

import dev.covey.e2e.lab.LabHost;
import dev.covey.model.json.Json;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import tools.jackson.databind.JsonNode;

/** Receives the alarms of a cluster, and the messages about their end. */
record WebhookPager(LabHost host) {
    private static final String RECEIVER = """
            python3 -c '
            from http.server import *
            import time
            class Receiver(BaseHTTPRequestHandler):
                def do_POST(self):
                    with open("/root/pages", "ab") as file:
                        file.write(b"%d %s\\n" % (time.time(), self.rfile.read(int(self.headers["Content-Length"]))))
                    self.send_response(204)
                    self.end_headers()
            HTTPServer(("127.0.0.1", 9100), Receiver).serve_forever()'
            """;

    record PagerMessage(Instant at, String type, String subject, String text, Optional<String> resolves) {
        boolean ends(PagerMessage alarm) {
            return subject.equals(alarm.subject) && resolves.equals(Optional.of(alarm.type));
        }
    }

    /** Starts the receiver, and returns its URL. */
    String start() {
        clear();
        var _ = host.start("pager", RECEIVER);
        return "http://127.0.0.1:9100/";
    }

    void clear() {
        host.run(": >/root/pages");
    }

    List<PagerMessage> messages() {
        return host.run("cat /root/pages")
                .lines()
                .map(line -> line.split(" ", 2))
                .map(parts -> {
                    JsonNode body = Json.readTree(Json.utf8(parts[1]));
                    return new PagerMessage(
                            Instant.ofEpochSecond(Long.parseLong(parts[0])),
                            body.path("type").asString(),
                            body.at("/data/subject").asString(),
                            body.path("text").asString(),
                            Optional.of(body.at("/data/resolves").asString("")).filter(type -> !type.isEmpty()));
                })
                .toList();
    }

    List<PagerMessage> alarms() {
        return messages().stream()
                .filter(message -> message.resolves().isEmpty())
                .toList();
    }
}
