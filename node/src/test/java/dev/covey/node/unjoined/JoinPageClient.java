package dev.covey.node.unjoined;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Asks the page by curl, which says each header that it is told to; knows no certificate. */
final class JoinPageClient {

    private final String url;
    private final Path folder;

    JoinPageClient(int port, Path folder) {
        this.url = "https://127.0.0.1:" + port;
        this.folder = folder;
    }

    /** The status, a blank and the body; 000 if there was no answer. */
    String get(String path, String... more) {
        return curl(path, more);
    }

    /** The same for a body in JSON. */
    String post(String body, String... more) {
        try {
            Path file = Files.writeString(folder.resolve("body"), body);
            List<String> all = new ArrayList<>(List.of(more));
            if (all.stream().noneMatch(each -> each.startsWith("Content-Type"))) {
                all.addAll(List.of("-H", "Content-Type: application/json"));
            }
            all.addAll(List.of("--data-binary", "@" + file));
            return curl("/join", all.toArray(String[]::new));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private String curl(String path, String... more) {
        Path answer = folder.resolve("answer");
        List<String> command = new ArrayList<>(List.of("curl", "-sk", "-m", "20", "-w", "%{http_code}", "-o"));
        command.add(answer.toString());
        command.addAll(List.of(more));
        command.add(url + path);
        try {
            Files.deleteIfExists(answer);
            Process process = new ProcessBuilder(command).start();
            String status = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            int _ = process.waitFor();
            return status + " " + (Files.exists(answer) ? Files.readString(answer) : "");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return "000 ";
        }
    }
}
