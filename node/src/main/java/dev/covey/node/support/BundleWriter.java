package dev.covey.node.support;

import dev.covey.model.json.Json;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import tools.jackson.databind.JsonNode;

/** Writes the files of a support bundle. All content is redacted before it is written. For one thread. */
final class BundleWriter {
    private final ZipOutputStream zip;
    private final SecretRedactor redactor;
    private final List<String> files = new ArrayList<>();
    private final List<String> missing = new ArrayList<>();

    BundleWriter(ZipOutputStream zip, SecretRedactor redactor) {
        this.zip = zip;
        this.redactor = redactor;
    }

    /** Adds a text, or notes why its source failed. Returns whether it was added. */
    boolean text(String name, Callable<String> source) throws IOException {
        return add(name, () -> redactor.redact(source.call()));
    }

    /** Like {@link #text}, for a JSON document. */
    boolean json(String name, Callable<JsonNode> source) throws IOException {
        return add(name, () -> redactor.redact(source.call()).toPrettyString());
    }

    private boolean add(String name, Callable<String> redacted) throws IOException {
        String content;
        try {
            content = redacted.call();
        } catch (NoSuchFileException e) {
            missing.add(name + ": this node has no such file");
            return false;
        } catch (Exception e) {
            missing.add(name + ": " + redactor.redact(e instanceof IOException ? e.toString() : "" + e.getMessage()));
            return false;
        }
        zip.putNextEntry(new ZipEntry("covey-support/" + name));
        zip.write(Json.utf8(content.endsWith("\n") ? content : content + "\n"));
        zip.closeEntry();
        files.add(name);
        return true;
    }

    SupportBundle.Contents contents() {
        return new SupportBundle.Contents(List.copyOf(files), List.copyOf(missing));
    }
}
