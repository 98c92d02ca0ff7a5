package dev.covey.master.elastic.projects;

import dev.covey.model.FieldChecks;
import dev.covey.model.OmitsAbsentFields;
import dev.covey.model.Sha256Digests;
import dev.covey.model.StoredAt;
import dev.covey.model.cluster.AcmeSettings;
import dev.covey.model.elastic.ProjectDefinition;
import dev.covey.model.guests.storage.CopiedGrowth;
import dev.covey.model.guests.storage.ImageBlob;
import dev.covey.model.guests.storage.ImageSpec;
import dev.covey.model.json.Json;
import dev.covey.runtime.blob.BlobStore;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import tools.jackson.databind.node.ObjectNode;

/**
 * Everything of a project's backup except the data, which is in its parts. In the repository it is a number of four
 * bytes, that many bytes of this record's JSON. The files of the images follow, each once and in their order, either
 * there or as a part. It is saved last, so a backup without it is incomplete. The repository encrypts it.
 *
 * @param format rises when older versions can no longer read it
 * @param images those of its services, and the archives of its files
 * @param serviceImages the digest of each service's image, by the service's name
 * @param secrets those that it uses and does not own
 * @param imageBackup id of the part that has the files of the images
 */
@OmitsAbsentFields
@StoredAt("file/project-bundle")
record ProjectBundle(
        int format,
        ProjectDefinition definition,
        List<SavedImage> images,
        Map<String, String> serviceImages,
        List<SavedSecret> secrets,
        List<SavedDomain> domains,
        List<SavedPart> parts,
        Optional<String> imageBackup) {
    static final int WITH_IMAGES = 1;
    private static final int IMAGES_APART = 2;

    private static final int MAX_JSON_BYTES = 16 << 20;

    /** An image with the name that it had. */
    record SavedImage(String name, ImageSpec spec) {}

    /** A secret with its value. */
    record SavedSecret(String name, String user, String value) {
        @Override
        public String toString() {
            return "SavedSecret[" + name + "]";
        }
    }

    /**
     * A domain.
     *
     * @param request the fields that add it again, with its certificate and its key if it has them
     * @param acme the issuer that renews the certificate, if any
     */
    record SavedDomain(String service, String name, ObjectNode request, Optional<AcmeSettings> acme) {
        @Override
        public String toString() {
            return "SavedDomain[" + name + "]";
        }
    }

    /**
     * One archive with volumes from one moment.
     *
     * @param node id of the worker that had them
     * @param service the service whose own files it has too, because its image has a VOLUME; empty for none
     */
    record SavedPart(String backup, String node, String service, List<SavedVolume> volumes) {}

    /** A volume, by its key within the project. */
    @OmitsAbsentFields
    record SavedVolume(String key, long bytes, Optional<CopiedGrowth> growth) {}

    ProjectBundle {
        FieldChecks.that(format == WITH_IMAGES || format == IMAGES_APART, "the backup's format", "1 or 2", format);
    }

    /** Returns the bundle with its images in a part, whose id follows from the project's id and their content. */
    ProjectBundle withImagesApart(String project) {
        String digests = blobs().stream().map(ImageBlob::digest).collect(Collectors.joining(" "));
        String id = "images-" + Sha256Digests.hex(project + " " + digests).substring(0, 32);
        return new ProjectBundle(
                IMAGES_APART, definition, images, serviceImages, secrets, domains, parts, Optional.of(id));
    }

    /** Returns the files of its images, each once. */
    List<ImageBlob> blobs() {
        return images.stream()
                .flatMap(image -> image.spec().blobs().stream())
                .distinct()
                .toList();
    }

    void writeTo(OutputStream out, BlobStore files) throws IOException {
        byte[] json = Json.bytes(this);
        new DataOutputStream(out).writeInt(json.length);
        out.write(json);
        if (imageBackup.isEmpty()) {
            writeImages(out, files);
        }
    }

    void writeImages(OutputStream out, BlobStore files) throws IOException {
        for (ImageBlob blob : blobs()) {
            files.copyTo(blob.digest(), out);
        }
    }

    /** Reads the record, and leaves the stream at the first file. */
    static ProjectBundle read(InputStream in) throws IOException {
        int length = new DataInputStream(in).readInt();
        if (length < 0 || length > MAX_JSON_BYTES) {
            throw new IOException("it is not the backup of a project");
        }
        return Json.read(in.readNBytes(length), ProjectBundle.class);
    }

    @Override
    public String toString() {
        return "ProjectBundle[redacted]";
    }
}
