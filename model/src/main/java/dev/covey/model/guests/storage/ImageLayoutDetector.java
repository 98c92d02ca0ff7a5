package dev.covey.model.guests.storage;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Set;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarFile;

/** Tells the layout of an image from its content. Blocks on disk I/O. */
public final class ImageLayoutDetector {

    private static final int BLOCK = 512;

    /** The identifier of the first volume descriptor (ECMA-119, 8.1.2). */
    private static final int ISO_MAGIC_AT = 32_769;

    /** Top-level entries that distinguish an image archive from a root file system. */
    private static final Set<String> OF_ARCHIVES = Set.of("manifest.json", "oci-layout");

    private ImageLayoutDetector() {}

    /**
     * Returns the layout of a file.
     *
     * @param name the file's original name; only {@code .raw} reveals a disk without partitions
     * @throws IOException with a clause for users, such as "it is empty", if it is no image
     */
    public static ImageSpec.Layout detect(Path path, String name) throws IOException {
        byte[] start;
        try (InputStream in = Files.newInputStream(path)) {
            start = Arrays.copyOf(in.readNBytes(ISO_MAGIC_AT + 5), ISO_MAGIC_AT + 5);
        }
        if (Files.size(path) == 0) {
            throw new IOException("it is empty");
        }
        if (text(start, 0, 4).equals("QFI\u00fb")) {
            return ImageSpec.Layout.QCOW2;
        }
        if (isTarHeader(start)) {
            return tarLayout(path);
        }
        if (text(start, ISO_MAGIC_AT, 5).equals("CD001")) {
            return ImageSpec.Layout.ISO;
        }
        // A partitioned disk ends its first sector with the boot signature, also with GPT.
        if (text(start, BLOCK - 2, 2).equals("U\u00aa") || name.endsWith(".raw")) {
            return ImageSpec.Layout.RAW;
        }
        throw unknown();
    }

    private static ImageSpec.Layout tarLayout(Path path) throws IOException {
        try (TarFile tar = new TarFile(path)) {
            return tar.getEntries().stream().map(TarArchiveEntry::getName).anyMatch(OF_ARCHIVES::contains)
                    ? ImageSpec.Layout.ARCHIVE
                    : ImageSpec.Layout.ROOT;
        } catch (IOException e) {
            throw unknown();
        }
    }

    private static boolean isTarHeader(byte[] header) {
        return text(header, BLOCK / 2 + 1, 5).equals("ustar");
    }

    private static IOException unknown() {
        return new IOException("it is not a tar file, a disk or an ISO. If it is compressed, decompress it first");
    }

    private static String text(byte[] header, int from, int length) {
        int end = from;
        while (end < from + length && header[end] != 0) {
            end++;
        }
        return new String(header, from, end - from, StandardCharsets.ISO_8859_1);
    }
}
