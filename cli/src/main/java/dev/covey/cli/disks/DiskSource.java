package dev.covey.cli.disks;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.model.json.Json;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/**
 * A disk image or a block device that QEMU may open.
 *
 * @param path as QEMU takes it on that host
 * @param format QEMU's name of it, such as {@code vmdk}
 */
public record DiskSource(SourceHost host, String path, String format) {

    private static final int QCOW_MAGIC = 0x514649fb;
    private static final int QCOW_EXTERNAL_DATA = 1 << 2;
    private static final int SPARSE_VMDK_MAGIC = 0x4b444d56;

    /** QEMU reads no more of a descriptor. */
    private static final int DESCRIPTOR_BYTES = 1 << 20;

    /** QEMU takes a text for a descriptor if this is its first line that is no comment. */
    private static final Pattern DESCRIPTOR = Pattern.compile("(?:(?:#[^\\n]*+| *+\\r?)\\n)*+version=");

    private static final Pattern HARMLESS_LINE = Pattern.compile("|#.*|[A-Za-z][\\w.]*\\s*=.*", Pattern.DOTALL);
    private static final Pattern EXTENT =
            Pattern.compile("(?:RW|RDONLY) \\d+ ([A-Z]+) \"([^\"/\\\\:\\p{Cntrl}]+\\.vmdk)\"(?: \\d+)?");

    /**
     * Checks a file of this machine, which may be hostile. An image can name other files, which QEMU would copy into
     * the volume. It opens some of them even for {@code qemu-img info} (CVE-2024-4467), so those are refused first.
     *
     * @param format empty to detect it. A raw disk can look like any format, because its guest has written it
     * @throws CliException if the image refers to anything but its own extents beside it
     */
    public static DiskSource local(Path file, Optional<String> format) {
        Path path = file.toAbsolutePath();
        Optional<String> known = format.or(
                () -> Optional.of("raw").filter(_ -> path.toString().endsWith(".raw") || !Files.isRegularFile(path)));
        try {
            byte[] start = start(path);
            if (!known.equals(Optional.of("raw"))) {
                checkHeader(path, start);
                boolean text =
                        ByteBuffer.wrap(Arrays.copyOf(start, Integer.BYTES)).getInt() != SPARSE_VMDK_MAGIC;
                String descriptor = new String(start, StandardCharsets.ISO_8859_1);
                if (text
                        && (known.equals(Optional.of("vmdk"))
                                || DESCRIPTOR.matcher(descriptor).lookingAt())) {
                    checkExtents(path, descriptor);
                }
            }
        } catch (IOException e) {
            throw new CliException(
                    ExitCode.USAGE,
                    "Cannot read %s: %s."
                            .formatted(file, e instanceof NoSuchFileException ? "it does not exist" : e.getMessage()));
        }
        List<String> command = new ArrayList<>(List.of("qemu-img", "info", "--output=json", path.toString()));
        known.ifPresent(name -> command.addAll(2, List.of("-f", name)));
        JsonNode info = Json.readTree(Json.utf8(SourceHost.LOCAL.output(command.toArray(String[]::new))));
        if (info.has("backing-filename")) {
            throw refersElsewhere(path);
        }
        String found = info.path("format").asString("");
        if (known.isEmpty() && found.equals("raw")) {
            refuseArchive(path);
        }
        return new DiskSource(SourceHost.LOCAL, path.toString(), found);
    }

    private static byte[] start(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return in.readNBytes(DESCRIPTOR_BYTES);
        }
    }

    /** QEMU takes whatever it does not know for a raw disk. */
    private static void refuseArchive(Path file) {
        if (file.toString().matches("(?i).*\\.(ova|ovf|vma|tar|tgz|gz|xz|zst|lzo|bz2|zip|7z)")) {
            throw new CliException(
                    ExitCode.USAGE,
                    "%s is no disk, but an archive or compressed. Unpack it first, as with 'tar -x' or 'vma extract'."
                            .formatted(file));
        }
    }

    /** See docs/interop/qcow2 in QEMU, and VMware's "Virtual Disk Format 5.0". */
    private static void checkHeader(Path file, byte[] start) {
        ByteBuffer header = ByteBuffer.wrap(Arrays.copyOf(start, 80));
        boolean externalData = header.getInt(0) == QCOW_MAGIC
                && header.getInt(4) >= 3
                && (header.getLong(72) & QCOW_EXTERNAL_DATA) != 0;
        // Without a capacity, it only wraps another descriptor.
        boolean wrapper = header.getInt(0) == SPARSE_VMDK_MAGIC && header.getLong(12) == 0;
        if (externalData || wrapper) {
            throw refersElsewhere(file);
        }
    }

    private static void checkExtents(Path file, String descriptor) throws IOException {
        for (String line : descriptor.replaceFirst("\0+$", "").split("\n", -1)) {
            Matcher extent = EXTENT.matcher(line.strip());
            if (extent.matches()) {
                Path part =
                        file.resolveSibling(new String(extent.group(2).getBytes(StandardCharsets.ISO_8859_1), UTF_8));
                if (Files.exists(part, LinkOption.NOFOLLOW_LINKS)
                        && !Files.isRegularFile(part, LinkOption.NOFOLLOW_LINKS)) {
                    throw refersElsewhere(file);
                }
                if (extent.group(1).contains("SPARSE")) {
                    checkHeader(file, start(part));
                }
            } else if (!HARMLESS_LINE.matcher(line.strip()).matches()) {
                throw refersElsewhere(file);
            }
        }
    }

    private static CliException refersElsewhere(Path file) {
        return new CliException(
                ExitCode.USAGE,
                "%s refers to another file, which could be any of this machine. If you trust it, flatten it with 'qemu-img convert' first."
                        .formatted(file));
    }
}
