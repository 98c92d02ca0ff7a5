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
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/**
 * A disk image or a block device that QEMU may open.
 *
 * @param path as QEMU takes it on that host
 * @param format QEMU's name of it, such as {@code vmdk}
 * @param bytes the size that its guest sees; 0 if that is not known yet
 */
public record DiskSource(SourceHost host, String path, String format, long bytes) {

    private static final int QCOW_MAGIC = 0x514649fb;
    private static final int QCOW_EXTERNAL_DATA = 1 << 2;
    private static final int SPARSE_VMDK_MAGIC = 0x4b444d56;

    /** QEMU reads no more of a descriptor. */
    private static final int DESCRIPTOR_BYTES = 1 << 20;

    /** QEMU takes a text for a descriptor if this is its first line that is no comment. */
    private static final Pattern DESCRIPTOR = Pattern.compile("(?:(?:#[^\\n]*+| *+\\r?)\\n)*+version=");

    /** QEMU takes no other line for an extent. It leaves scraps of lines behind when it shortens a descriptor. */
    private static final Pattern EXTENT_START = Pattern.compile("RW|RDONLY|NOACCESS");

    private static final Pattern EXTENT = Pattern.compile(
            "(?:RW|RDONLY) (?<sectors>\\d{1,12}) (?<type>[A-Z]+) \"(?<file>[^\"/\\\\:\\p{Cntrl}]+\\.vmdk)\""
                    + "(?: (?<offset>\\d{1,12}))?");

    private static final int SECTOR_BYTES = 512;

    /** A line of {@code qemu-img map} for data that is stored as it is. */
    private static final Pattern STORED = Pattern.compile("\"length\": (\\d+),.*\"zero\": false.*\"offset\": (\\d+)");

    /**
     * Checks a file of this machine, which may be hostile. An image can name other files, which QEMU would copy into
     * the volume. It opens some of them even for {@code qemu-img info} (CVE-2024-4467), so those are refused first.
     *
     * @param format empty to detect it. A raw disk can look like any format, because its guest has written it
     * @throws CliException if the image refers to anything but its own extents beside it, or is incomplete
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
        DiskSource source = new DiskSource(
                SourceHost.LOCAL,
                path.toString(),
                found,
                info.path("virtual-size").asLong(0));
        if (found.equals("raw")) {
            requireUnused(path);
        } else if (Files.isRegularFile(path)) {
            source.requireComplete(path);
        }
        return source;
    }

    /** Only a conversion refuses to share a raw disk with a running QEMU. This one converts no byte. */
    private static void requireUnused(Path file) {
        String nothing = Json.text(Map.of("driver", "raw", "size", 0, "file", Map.of("filename", file.toString())));
        String _ = SourceHost.LOCAL.output("qemu-img", "convert", "-n", "json:" + nothing, "null-co://");
    }

    /** Returns when a file of this machine was last written, in milliseconds; 0 for another host's. */
    long modified() {
        return host.equals(SourceHost.LOCAL) ? Path.of(path).toFile().lastModified() : 0;
    }

    /** QEMU reads zeros beyond the end of a file, so half of an image would pass for a whole one. */
    private void requireComplete(Path file) {
        // Status 3 is for leaked clusters, which are harmless, and 63 for a format without a check.
        String script = "qemu-img check -q -f \"$1\" -- \"$2\" >/dev/null 2>&1; echo $?";
        if (!host.output("sh", "-c", script, "sh", format, path).matches("0|3|63")) {
            throw incomplete(file, "'qemu-img check' finds errors in it");
        }
        // The offsets of a VMDK may be in other files, and its check covers them.
        if (!format.equals("vmdk")) {
            long length = file.toFile().length();
            host.eachLine(
                    line -> {
                        Matcher stored = STORED.matcher(line);
                        if (stored.find()
                                && Long.parseLong(stored.group(1)) > length - Long.parseLong(stored.group(2))) {
                            throw incomplete(file, "some of its data is beyond the end of the file");
                        }
                    },
                    "qemu-img",
                    "map",
                    "--output=json",
                    "-f",
                    format,
                    "--",
                    path);
        }
    }

    static CliException incomplete(Path file, String why) {
        return new CliException(ExitCode.USAGE, "%s is incomplete or damaged: %s. Copy it again.".formatted(file, why));
    }

    /**
     * Checks a disk of a Proxmox host, whose storage has made its header.
     *
     * @throws CliException if it has an external data file, or a backing file that is not the base of a linked clone
     */
    static DiskSource remote(SourceHost host, String path, String format) {
        if (!format.equals("raw")) {
            JsonNode info = Json.readTree(
                    Json.utf8(host.output("qemu-img", "info", "--output=json", "-f", format, "--", path)));
            if (!info.path("backing-filename").asString("").matches("|\\.\\./\\d+/base-\\d+-disk-\\d+\\.\\w+")
                    || info.findValue("data-file") != null) {
                throw refersElsewhere(Path.of(path));
            }
        }
        return new DiskSource(host, path, format, 0);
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
                Path part = file.resolveSibling(
                        new String(extent.group("file").getBytes(StandardCharsets.ISO_8859_1), UTF_8));
                if (Files.exists(part, LinkOption.NOFOLLOW_LINKS)
                        && !Files.isRegularFile(part, LinkOption.NOFOLLOW_LINKS)) {
                    throw refersElsewhere(file);
                }
                if (extent.group("type").contains("SPARSE")) {
                    checkHeader(file, start(part));
                } else if (Files.size(part) / SECTOR_BYTES
                        < Long.parseLong(extent.group("sectors"))
                                + Long.parseLong(Objects.requireNonNullElse(extent.group("offset"), "0"))) {
                    throw incomplete(part, "it is shorter than its descriptor says");
                }
            } else if (EXTENT_START.matcher(line.strip()).lookingAt()) {
                throw refersElsewhere(file);
            }
        }
    }

    private static CliException refersElsewhere(Path file) {
        return new CliException(
                ExitCode.USAGE,
                "%s refers to another file, which could be any of its machine. If you trust it, flatten it with 'qemu-img convert' first."
                        .formatted(file));
    }
}
