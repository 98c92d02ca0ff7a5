package dev.covey.master.guests.backups;

import dev.covey.model.Resource;
import dev.covey.model.Sha256Digests;
import dev.covey.model.guests.GuestKinds;
import dev.covey.model.guests.storage.ImageBlob;
import dev.covey.model.guests.storage.ImageSpec;
import dev.covey.model.json.Json;
import dev.covey.runtime.blob.BlobStore;
import dev.covey.runtime.resource.Resources;
import dev.covey.wire.BackupOwners;
import dev.covey.wire.v1.StoredBackup;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Saves the content of images. Each is a part with its files in their order, and is saved once. A list of the parts is
 * saved whenever it changes, and an image stays for as long as a list with it does.
 */
record ImageBackup(List<ImageSpec> images) implements BackupSubject {
    /** Returns the id of the part that has an image. */
    static String idOf(ImageSpec image) {
        return "image-" + image.digest().substring(0, 20);
    }

    /** Gives a master the files of an image from its part. */
    static void read(ImageSpec image, InputStream part, BlobStore files) throws IOException {
        for (ImageBlob blob : image.blobs()) {
            files.append(blob.digest(), blob.bytes(), part);
        }
    }

    @Override
    public String noun() {
        return "image";
    }

    @Override
    public String name() {
        return "all";
    }

    @Override
    public int count() {
        return images.size();
    }

    @Override
    public String owner() {
        return BackupOwners.IMAGES;
    }

    @Override
    public Stream<String> volumes(Resources resources) {
        return Stream.empty();
    }

    /** An image whose content the master lacks fails the backup, after the others are saved. */
    @Override
    public String save(BackupRun run) throws IOException, InterruptedException {
        BlobStore files = run.services().images().images();
        Set<String> parts = new TreeSet<>();
        Set<String> lacking = new TreeSet<>();
        for (ImageSpec image : images) {
            String id = idOf(image);
            boolean present = image.blobs().stream()
                    .allMatch(blob -> files.find(blob.digest()).isPresent());
            if (!present && !run.has(id)) {
                lacking.add(image.digest());

            } else if (parts.add(id) && !run.has(id)) {
                run.save(backup(id, BackupOwners.ofParts(owner()).orElseThrow(), ""), out -> write(image, files, out));
            }
        }
        String needs = String.join("+", parts);
        String id = "images-" + Sha256Digests.hex(needs).substring(0, 20);
        if (!run.has(id)) {
            run.save(backup(id, owner(), needs), out -> out.write(Json.bytes(parts)));
        }
        List<String> unsaved = run.job().resources().stream(GuestKinds.IMAGE)
                .filter(image -> lacking.contains(image.spec().digest()))
                .map(Resource::name)
                .toList();
        if (!unsaved.isEmpty()) {
            throw new IOException(
                    "The active master lacks the content of these images: %s. Import, pull or delete them."
                            .formatted(String.join(", ", unsaved)));
        }
        return id;
    }

    private static StoredBackup backup(String id, String owner, String needs) {
        return StoredBackup.newBuilder()
                .setId(id)
                .setInstance(owner)
                .setName("images")
                .setNeeds(needs)
                .build();
    }

    private static void write(ImageSpec image, BlobStore files, OutputStream out) throws IOException {
        for (ImageBlob blob : image.blobs()) {
            files.copyTo(blob.digest(), out);
        }
    }
}
