package dev.covey.agent.guests.docker;

import dev.covey.agent.guests.instances.InstanceException;
import dev.covey.agent.platform.host.KernelFiles;
import dev.covey.agent.platform.requests.NodeReplyStream;
import dev.covey.model.Sha256Digests;
import dev.covey.model.guests.archive.ImageArchive;
import dev.covey.model.guests.storage.ImageReference;
import dev.covey.model.json.Json;
import dev.covey.runtime.blob.DiskReserve;
import dev.covey.wire.v1.Content;
import dev.covey.wire.v1.NodeReply;
import dev.covey.wire.v1.Pull;
import java.io.File;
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
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

/** Pulls images from registries, and sends a master the files that it lacks (decision 101). Thread-safe. */
final class RegistryPulls {
    private static final String DEFAULT_REGISTRY = "https://index.docker.io/v1/";
    private static final int LOCKS = 16;
    private static final int MAX_DOCUMENT_BYTES = 512 << 10;

    /** The keys that begin with "manifest-" or "sha256". */
    private static final String DOCUMENT = "=(bWFuaWZlc3Qt|c2hhMjU2).*";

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
                    send(image, documents(reference, image), new HashSet<>(what.getKnownList()), scratch, out);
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
                    "username",
                    what.getUser(),
                    "password",
                    what.getPassword(),
                    "serveraddress",
                    server(what.getReference())));
            pull.header("X-Registry-Auth", Base64.getUrlEncoder().encodeToString(login));
        }
        Optional<Path> disk = access.storageDirectory();
        AtomicBoolean full = new AtomicBoolean();
        AtomicBoolean lacksInodes = new AtomicBoolean();
        try {
            pull.timeout(EngineRequest.COPY_TIMEOUT)
                    .cancelWhen(() -> {
                        full.compareAndSet(false, disk.isPresent() && !DiskReserve.hasRoom(disk.get(), 0));
                        lacksInodes.compareAndSet(false, disk.isPresent() && !InodeReserve.hasRoom(disk.get(), 0));
                        return full.get() || lacksInodes.get();
                    })
                    .progress(_ -> {});
        } catch (IOException e) {
            if (full.get()
                    || lacksInodes.get()
                    || (disk.isPresent() && String.valueOf(e.getMessage()).contains("no space left"))) {
                stopUnpacking();
                throw lacksInodes.get() ? InodeReserve.exceeded() : DiskReserve.exceeded(disk.orElseThrow());
            }
            throw e;
        }
        return access.imageId(what.getReference())
                .orElseThrow(() -> new IOException("the image is missing after the pull"))
                .replaceFirst("^sha256:", "");
    }

    /** Docker's containerd store gives a login only to the host that it names. */
    static String server(String reference) {
        return new ImageReference(reference)
                .registry()
                .filter(host -> !host.matches("(index\\.)?docker\\.io"))
                .orElse(DEFAULT_REGISTRY);
    }

    /** Podman finishes a layer even if its client has left. It unpacks in a child process. */
    private static void stopUnpacking() {
        ProcessHandle.allProcesses()
                .filter(process -> KernelFiles.read(Path.of("/proc/" + process.pid() + "/cmdline"), 4096)
                        .matches("(?s)storage-(applyLayer|untar)\0.*"))
                .filter(process ->
                        process.parent().filter(PodmanService::isService).isPresent())
                .forEach(ProcessHandle::destroyForcibly);
    }

    /**
     * Returns the files with which a master verifies a digest. Podman keeps them beside the image, each under its key
     * in base64. No engine's API returns them.
     */
    private Content.Builder documents(String reference, String image) throws IOException {
        Content.Builder content = Content.newBuilder();
        Optional<Path> storage = access.storageDirectory();
        if (new ImageReference(reference).digest().isEmpty() || storage.isEmpty()) {
            return content;
        }
        List<File> files = list(storage.get().toFile(), ".*-images")
                .flatMap(images -> list(new File(images, image), DOCUMENT))
                .toList();
        if (files.stream().mapToLong(File::length).sum() <= MAX_DOCUMENT_BYTES) {
            for (File file : files) {
                content.addDocuments(Files.readString(file.toPath()));
            }
        }
        return content;
    }

    private static Stream<File> list(File directory, String names) {
        return Stream.ofNullable(directory.listFiles((_, name) -> name.matches(names)))
                .flatMap(Stream::of);
    }

    private void send(String image, Content.Builder proof, Set<String> known, Path scratch, NodeReplyStream out)
            throws IOException {
        if (known.contains(image)) {
            out.send(NodeReply.newBuilder().setContent(proof.setDigest(image).setOmitted(true)));
            return;
        }
        Path saved = temporaryFile(scratch);
        try {
            save(
                    access.request("GET", "/images/" + image + "/get")
                            .timeout(EngineRequest.COPY_TIMEOUT)
                            .open(),
                    saved);
            try (ImageArchive archive = new ImageArchive(saved)) {
                sendFiles(archive, proof, known, scratch, out);
            }
        } finally {
            Files.deleteIfExists(saved);
        }
    }

    private static void sendFiles(
            ImageArchive archive, Content.Builder proof, Set<String> known, Path scratch, NodeReplyStream out)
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
                .setContent(proof.mergeFrom(contents.getFirst()).addAllLayers(contents.subList(1, contents.size()))));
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
                OutputStream to = DiskReserve.newOutputStream(file)) {
            content.transferTo(to);
        }
    }
}
