package dev.covey.cli.client;

import dev.covey.cli.api.Api;
import dev.covey.cli.output.CellFormatter;
import dev.covey.model.Sha256Digests;
import dev.covey.model.guests.storage.ImageChecksum;
import dev.covey.model.guests.storage.ImageLayoutDetector;
import dev.covey.model.json.EnumNames;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;

/** A local file to upload as an image: a tar file, a virtual machine's disk, or an ISO. */
public record ImageFile(Path path) {

    /** The upload chunk size, in bytes. */
    private static final int PART = 256 << 10;

    /** The length, in bytes. */
    public long bytes() {
        try {
            return Files.size(path);
        } catch (IOException e) {
            throw unread("it is missing or cannot be read");
        }
    }

    /** Returns the file's SHA-256 in hexadecimal. */
    public String digest() {
        return HexFormat.of().formatHex(fill(Sha256Digests.newDigest()).digest());
    }

    /** Throws unless the file has this checksum. */
    public void verify(ImageChecksum checksum) {
        Optional<String> mismatch = checksum.mismatch(fill(checksum.newDigest()));
        if (mismatch.isPresent()) {
            throw new CliException(ExitCode.FAILED, mismatch.get());
        }
    }

    private MessageDigest fill(MessageDigest digest) {
        try (InputStream in = Files.newInputStream(path)) {
            byte[] buffer = new byte[PART];
            for (int n = in.read(buffer); n >= 0; n = in.read(buffer)) {
                digest.update(buffer, 0, n);
            }
            return digest;
        } catch (IOException e) {
            throw unread(e.getMessage());
        }
    }

    /** Returns the file's layout as the API names it, judged by its content. */
    public String layout() {
        try {
            return EnumNames.of(ImageLayoutDetector.detect(path, path.toString()));
        } catch (FileSystemException e) {
            throw unread("it is missing or cannot be read");
        } catch (IOException e) {
            throw unread(e.getMessage());
        }
    }

    /** Uploads the file, resuming after the bytes that the cluster already has. */
    public void send(ApiClient client, String to) {
        long all = bytes();
        long arrived = Api.ImageProgress.of(client.upload(to, new byte[0])).arrived();
        try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "r")) {
            byte[] part = new byte[PART];
            while (arrived < all) {
                file.seek(arrived);
                int read = file.read(part);
                byte[] content = Arrays.copyOf(part, Math.max(read, 0));
                arrived = Api.ImageProgress.of(client.upload(to + "?offset=" + arrived, content))
                        .arrived();
            }
        } catch (IOException e) {
            throw unread(e.getMessage());
        }
    }

    private CliException unread(@org.jspecify.annotations.Nullable String why) {
        return new CliException(
                ExitCode.USAGE, "Cannot upload '%s': %s.".formatted(CellFormatter.quoted(path.toString()), why));
    }
}
