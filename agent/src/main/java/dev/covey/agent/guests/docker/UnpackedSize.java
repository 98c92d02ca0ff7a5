package dev.covey.agent.guests.docker;

import dev.covey.agent.guests.instances.DiskPressureGuard.Amount;
import dev.covey.runtime.process.ExternalProgram;
import dev.covey.runtime.process.RunningProgram;
import dev.covey.runtime.process.TimeLimit;
import dev.covey.runtime.task.TaskRunner;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.ProcessBuilder.Redirect;
import java.time.Duration;
import java.util.Arrays;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.compressors.bzip2.BZip2CompressorInputStream;
import org.apache.commons.compress.compressors.gzip.GzipCompressorInputStream;
import org.apache.commons.compress.compressors.xz.XZUtils;
import org.apache.commons.compress.compressors.zstandard.ZstdUtils;

/** Measures the disk space that a layer takes in an engine, in each format that engines unpack. Blocks. */
final class UnpackedSize {
    /** An inode, and the rest of a block. */
    private static final int FILE_OVERHEAD = 4096;

    private static final int SIGNATURE_BYTES = 12;
    private static final TimeLimit STALLED = TimeLimit.withoutProgress(Duration.ofMinutes(2));

    private UnpackedSize() {}

    /** Returns the bytes and inodes, and stops counting above a limit of bytes. Throws if it cannot read the layer. */
    static Amount of(RootArchive.ImageLayer layer, long limit) throws IOException {
        try (InputStream raw = new BufferedInputStream(layer.content().open())) {
            raw.mark(SIGNATURE_BYTES);
            byte[] start = raw.readNBytes(SIGNATURE_BYTES);
            raw.reset();
            if (GzipCompressorInputStream.matches(start, start.length)) {
                return ofTar(new GZIPInputStream(raw, 64 << 10), limit);
            }
            if (BZip2CompressorInputStream.matches(start, start.length)) {
                return ofTar(new BZip2CompressorInputStream(raw, true), limit);
            }
            if (XZUtils.matches(start, start.length)) {
                return through("xz", raw, limit);
            }
            return ZstdUtils.matches(start, start.length) ? through("zstd", raw, limit) : ofTar(raw, limit);
        }
    }

    private static Amount through(String program, InputStream compressed, long limit) throws IOException {
        try (RunningProgram decoder = ExternalProgram.of(program, "-dc", "--memory=256MiB")
                        .errorsTo(Redirect.DISCARD)
                        .start(STALLED);
                TaskRunner feeder = new TaskRunner("layer-input")) {
            feeder.executeHeavy(() -> feed(compressed, decoder));
            Amount size = ofTar(decoder.output(), limit);
            if (size.bytes() <= limit && decoder.awaitExit() != 0) {
                throw new IOException(
                        "a layer is damaged, or this worker lacks the program '%s' to read it".formatted(program));
            }
            return size;
        }
    }

    private static void feed(InputStream compressed, RunningProgram decoder) {
        try (OutputStream input = decoder.input()) {
            compressed.transferTo(input);
        } catch (IOException e) {
            // The decoder has ended, or it fails on the incomplete input.
        }
    }

    /** Engines write out sparse files, and they store what follows the archive's end while they unpack it. */
    private static Amount ofTar(InputStream content, long limit) throws IOException {
        long sum = 0;
        long inodes = 0;
        String previous = "";
        TarArchiveInputStream tar = new TarArchiveInputStream(content);
        for (var entry = tar.getNextEntry(); entry != null; entry = sum > limit ? null : tar.getNextEntry()) {
            sum += Math.clamp(entry.getRealSize(), 0, limit) + FILE_OVERHEAD;
            // The engine also creates the directories of a path that the archive leaves out.
            inodes += 1 + newDirectories(previous, entry.getName());
            previous = entry.getName();
        }
        byte[] rest = new byte[64 << 10];
        for (int count = 0; count >= 0 && sum <= limit; count = content.read(rest)) {
            sum += count;
        }
        return new Amount(sum, inodes);
    }

    /** Returns how many directories of a path are not in the path before it. */
    private static long newDirectories(String previous, String path) {
        int differs = Arrays.mismatch(previous.toCharArray(), path.toCharArray());
        return differs < 0
                ? 0
                : path.chars()
                        .limit(Math.max(0, path.length() - 1))
                        .skip(differs)
                        .filter(letter -> letter == '/')
                        .count();
    }
}
