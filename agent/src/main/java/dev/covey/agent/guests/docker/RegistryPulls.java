package dev.covey.agent.guests.docker;

import dev.covey.agent.guests.instances.InstanceException;
import dev.covey.agent.platform.requests.NodeReplyStream;
import dev.covey.model.json.Json;
import dev.covey.pki.Sha256Digests;
import dev.covey.wire.v1.Content;
import dev.covey.wire.v1.NodeReply;
import dev.covey.wire.v1.Pull;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Pulls images from registries, and sends a master the files that it lacks (decision 101). Thread-safe. */
final class RegistryPulls {
    private static final String DEFAULT_REGISTRY = "https://index.docker.io/v1/";
    private static final int LOCKS = 16;

    private final DockerConnection access;

    /** Pulls of one reference take turns, because each removes the image from the engine when it is done. */
    private final List<Object> locks = Stream.generate(Object::new).limit(LOCKS).toList();

    RegistryPulls(DockerConnection access) {
        this.access = access;
    }

    /** Implements {@link dev.covey.agent.guests.instances.InstanceOperations#pull}. */
    void pull(Pull what, Path scratch, NodeReplyStream out) throws InstanceException {
        String reference = what.getReference();
        access.call("to pull " + reference, docker -> {
            out.begun();
            synchronized (locks.get(Math.floorMod(reference.hashCode(), LOCKS))) {
                boolean wasPresent = docker.imageId(reference).isPresent();
                String image = download(what);
                try {
                    send(image, new HashSet<>(what.getKnownList()), scratch, out);
                } finally {
                    if (!wasPresent) {
                        docker.removeImage(reference);
                    }
                }
            }
            return null;
        });
    }

    /** Returns the image's id in the engine. Most engines use the digest of its configuration. */
    private String download(Pull what) throws IOException {
        EngineRequest pull = access.request("POST", "/images/create").query("fromImage", what.getReference());
        if (!what.getUser().isEmpty()) {
            byte[] login = Json.bytes(Map.of(
                    "username", what.getUser(), "password", what.getPassword(), "serveraddress", DEFAULT_REGISTRY));
            pull.header("X-Registry-Auth", Base64.getUrlEncoder().encodeToString(login));
        }
        pull.timeout(EngineRequest.COPY_TIMEOUT).progress(_ -> {});
        return access.imageId(what.getReference())
                .orElseThrow(() -> new IOException("the image is missing after the pull"))
                .replaceFirst("^sha256:", "");
    }

    private void send(String image, Set<String> known, Path scratch, NodeReplyStream out) throws IOException {
        if (known.contains(image)) {
            out.send(NodeReply.newBuilder()
                    .setContent(Content.newBuilder().setDigest(image).setOmitted(true)));
            return;
        }
        Path saved = temporaryFile(scratch);
        try {
            save(
                    access.request("GET", "/images/" + image + "/get")
                            .timeout(EngineRequest.COPY_TIMEOUT)
                            .open(),
                    saved);
            try (ForeignArchive archive = new ForeignArchive(saved)) {
                sendFiles(archive, known, scratch, out);
            }
        } finally {
            Files.deleteIfExists(saved);
        }
    }

    private static void sendFiles(ForeignArchive archive, Set<String> known, Path scratch, NodeReplyStream out)
            throws IOException {
        List<Content> contents = new ArrayList<>();
        List<String> lacking = new ArrayList<>();
        for (String name : archive.files()) {
            Content.Builder content = describe(archive.open(name));
            if (known.add(content.getDigest())) {
                lacking.add(name);
            } else {
                content.setOmitted(true);
            }
            contents.add(content.build());
        }
        out.send(NodeReply.newBuilder()
                .setContent(contents.getFirst().toBuilder().addAllLayers(contents.subList(1, contents.size()))));
        for (String name : lacking) {
            Path file = temporaryFile(scratch);
            try {
                save(archive.open(name), file);
                out.sendFile(file);
            } finally {
                Files.deleteIfExists(file);
            }
        }
    }

    private static Content.Builder describe(InputStream content) throws IOException {
        MessageDigest digest = Sha256Digests.newDigest();
        try (InputStream in = new DigestInputStream(content, digest)) {
            long length = in.transferTo(OutputStream.nullOutputStream());
            return Content.newBuilder()
                    .setDigest(HexFormat.of().formatHex(digest.digest()))
                    .setLength(length);
        }
    }

    private static Path temporaryFile(Path scratch) throws IOException {
        return Files.createTempFile(Files.createDirectories(scratch), "image", ".tar");
    }

    private static void save(InputStream content, Path file) throws IOException {
        try (content;
                OutputStream to = Files.newOutputStream(file)) {
            content.transferTo(to);
        }
    }
}
