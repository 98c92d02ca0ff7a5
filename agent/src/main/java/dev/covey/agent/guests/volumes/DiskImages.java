package dev.covey.agent.guests.volumes;

import dev.covey.agent.platform.host.HostPrograms;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;

/** Writes qcow2 and raw images into volumes. */
record DiskImages(HostPrograms programs) {

    private static final int QCOW2_MAGIC = 0x514649fb;
    private static final int HEADER_BYTES = 80;
    private static final long EXTERNAL_DATA_FILE = 1 << 2;

    /** Returns the size of the disk in an image, in bytes. */
    long diskBytes(Path image, String layout) throws IOException {
        return layout.equals("qcow2") ? qcow2Bytes(image) : Files.size(image);
    }

    /**
     * Reads the header (docs/interop/qcow2 in QEMU). An image can name other files, which QEMU would read from this
     * worker, even for {@code qemu-img info} (CVE-2024-4467).
     */
    private static long qcow2Bytes(Path image) throws IOException {
        ByteBuffer header;
        try (InputStream in = Files.newInputStream(image)) {
            header = ByteBuffer.wrap(Arrays.copyOf(in.readNBytes(HEADER_BYTES), HEADER_BYTES));
        }
        if (header.getInt(0) != QCOW2_MAGIC || header.getLong(24) <= 0) {
            throw new IOException("The image is not a valid qcow2 file.");
        }
        boolean external = header.getInt(4) >= 3 && (header.getLong(72) & EXTERNAL_DATA_FILE) != 0;
        if (header.getLong(8) != 0 || external) {
            throw new IOException(
                    "The image refers to another file. Flatten it with 'qemu-img convert' and" + " import it again.");
        }
        return header.getLong(24);
    }

    /** Writes an image, which {@link #diskBytes} has accepted, into a disk of zeros. */
    void write(Path image, String layout, Path disk) throws IOException {
        if (layout.equals("qcow2")) {
            // QEMU would read zeros beyond the end of a truncated file. Leaked clusters are
            // harmless.
            if (!programs.forStorage()
                    .tryRun(
                            "sh",
                            "-c",
                            "qemu-img check -q -f qcow2 \"$0\" 2>/dev/null; case $? in 1 | 2) exit 1 ;;" + " esac",
                            image.toString())) {
                throw new IOException("The image is damaged or incomplete. Import it again.");
            }
            programs.forStorage()
                    .output(
                            "qemu-img",
                            "convert",
                            "-n",
                            "--target-is-zero",
                            "-f",
                            "qcow2",
                            "-O",
                            "raw",
                            image.toString(),
                            disk.toString());
        } else {
            DiskFiles.copy(image, disk);
        }
    }
}
