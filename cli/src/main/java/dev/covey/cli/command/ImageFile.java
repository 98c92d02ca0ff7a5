package dev.covey.cli.command;

import dev.covey.cli.client.ApiClient;
import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.output.CellFormatter;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Set;

/** A local file to upload as an image: a tar file, a virtual machine's disk, or an ISO. */
record ImageFile(Path path) {

    /** The upload chunk size, in bytes. */
    private static final int PART = 256 << 10;

    private static final int BLOCK = 512;
    private static final int SIZE_AT = 124;
    private static final int SIZE_DIGITS = 12;
    private static final int NAME_LENGTH = 100;

    /** The identifier of the first volume descriptor (ECMA-119, 8.1.2). */
    private static final int ISO_MAGIC_AT = 32_769;

    /** Top-level entries that distinguish an image archive from a root file system. */
    private static final Set<String> OF_ARCHIVES = Set.of("manifest.json", "oci-layout");

    /** The length, in bytes. */
    long bytes() {
        try {
            return Files.size(path);
        } catch (IOException e) {
            throw unread(e.getClass().getSimpleName() + ": " + e.getMessage());
        }
    }

    /** Returns the file's SHA-256 in hexadecimal. */
    String digest() {
        try (InputStream in = Files.newInputStream(path)) {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            byte[] buffer = new byte[PART];
            for (int n = in.read(buffer); n >= 0; n = in.read(buffer)) {
                digest.update(buffer, 0, n);
            }
            return HexFormat.of().formatHex(digest.digest());
        } catch (IOException e) {
            throw unread(e.getMessage());
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java platform has SHA-256", e);
        }
    }

    /** Returns the file's layout as the API names it, judged by its content. */
    String layout() {
        byte[] start;
        try (InputStream in = Files.newInputStream(path)) {
            start = Arrays.copyOf(in.readNBytes(ISO_MAGIC_AT + 5), ISO_MAGIC_AT + 5);
        } catch (IOException e) {
            throw unread("it is missing or cannot be read"); } if (text(start, 0, 4).equals("QFI\u00fb")) {
            return "qcow2";
        }
        if (text(start, BLOCK / 2 + 1, 5).equals("ustar")) {
            return tarLayout();
        }
        if (text(start, ISO_MAGIC_AT, 5).equals("CD001")) {
            return "iso";
        }
        // A partitioned disk ends its first sector with the boot signature, also with GPT.
        boolean partitioned = text(start, BLOCK - 2, 2).equals("U\u00aa");
        return partitioned || path.toString().endsWith(".raw") ? "raw" : tarLayout();
    }

    /** Returns {@code archive} or {@code root}, based on the entry names (POSIX.1-1988, ustar). */
    private String tarLayout() {
        try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "r")) {
            byte[] header = new byte[BLOCK];
            boolean any = false;
            for (long at = 0; at + BLOCK <= file.length(); ) {
                file.seek(at);
                file.readFully(header);
                if (header[0] == 0) {
                    break;
                }
                if (!text(header, BLOCK / 2 + 1, 5).equals("ustar")) {
                    throw unread(
                            "it is not a tar file, a disk or an ISO. If it is compressed,"
                                    + " decompress it first");
                }
                any = true;
                if (OF_ARCHIVES.contains(text(header, 0, NAME_LENGTH))) {
                    return "archive";
                }
                long size = Long.parseLong(text(header, SIZE_AT, SIZE_DIGITS).strip(), 8);
                at += BLOCK + (size + BLOCK - 1) / BLOCK * BLOCK;
            }
            if (!any) {
                throw unread("it is empty");
            }
            return "root";
        } catch (IOException | NumberFormatException e) {
            throw unread(e.getMessage());
        }
    }

    private static String text(byte[] header, int from, int length) {
        int end = from;
        while (end < from + length && header[end] != 0) {
            end++;
        }
        return new String(header, from, end - from, StandardCharsets.ISO_8859_1);
    }

    /** Uploads the file, resuming after the bytes that the cluster already has. */
    void send(ApiClient client, String to) {
        long all = bytes();
        long arrived = client.upload(to, new byte[0]).json().path("arrived").asLong(0);
        try (RandomAccessFile file = new RandomAccessFile(path.toFile(), "r")) {
            byte[] part = new byte[PART];
            while (arrived < all) {
                file.seek(arrived);
                int read = file.read(part);
                byte[] content = Arrays.copyOf(part, Math.max(read, 0));
                arrived =
                        client.upload(to + "?offset=" + arrived, content)
                                .json()
                                .path("arrived")
                                .asLong(0);
            }
        } catch (IOException e) {
            throw unread(e.getMessage());
        }
    }

    private CliException unread(@org.jspecify.annotations.Nullable String why) {
        return new CliException(
                ExitCode.USAGE,
                "Expected '%s' to be an image, but: %s."
                        .formatted(CellFormatter.quoted(path.toString()), why));
    }
}
