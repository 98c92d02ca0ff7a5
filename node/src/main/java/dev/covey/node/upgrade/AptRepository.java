package dev.covey.node.upgrade;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.covey.master.cluster.upgrade.ReleaseRepository.Artifact;
import dev.covey.master.cluster.upgrade.ReleaseRepository.Release;
import dev.covey.master.platform.version.ReleaseVersion;
import dev.covey.model.FieldChecks;
import dev.covey.runtime.time.Clock;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;

/**
 * Lists the releases in an apt repository, following apt's chain of trust from {@code InRelease} to {@code Packages}.
 * It does not use apt, so masters on any distribution can read packages for any architecture. See
 * https://wiki.debian.org/DebianRepository/Format.
 */
record AptRepository(ReleaseFiles files, ReleaseKeyring keyring, Clock clock) {
    /** Returns the releases of a source of the form {@code deb URL SUITE COMPONENT}. */
    List<Release> releases(String source) throws IOException {
        FieldChecks.require(
                source.matches("deb +\\S+( +\\w[\\w.-]*){2}"),
                "source",
                "must have the form 'deb URL SUITE COMPONENT'.");
        String[] words = source.split(" +");
        URI root = ReleaseFiles.folder(words[1]);
        URI suite = root.resolve("dists/" + words[2] + "/");
        String index = index(suite, words[2]);
        Map<ReleaseVersion, Map<String, Artifact>> found = new TreeMap<>();
        for (String architecture : SignedReleases.ARCHITECTURES) {
            for (String stanza : packages(suite, index, words[3] + "/binary-" + architecture + "/Packages")
                    .split("\n\n")) {
                Optional<ReleaseVersion> version = ReleaseVersion.parse(field(stanza, "Version"));
                if (field(stanza, "Package").equals("covey") && version.isPresent()) {
                    found.computeIfAbsent(version.get(), _ -> new TreeMap<>())
                            .put(architecture, new Artifact(root + field(stanza, "Filename"), field(stanza, "SHA256")));
                }
            }
        }
        return found.entrySet().stream()
                .map(each -> new Release(each.getKey(), each.getValue()))
                .toList();
    }

    private String index(URI suite, String name) throws IOException {
        byte[] message = files.read(suite.resolve("InRelease"));
        if (!new String(message, UTF_8).startsWith("-----BEGIN PGP SIGNED MESSAGE-----")) {
            throw new IOException("InRelease has no cleartext signature");
        }
        String index = keyring.signedText(message);
        if (!field(index, "Suite").equals(name) && !field(index, "Codename").equals(name)) {
            throw new IOException("InRelease is for another suite");
        }
        String until = field(index, "Valid-Until").replace("UTC", "GMT");
        if (!until.isEmpty()
                && DateTimeFormatter.RFC_1123_DATE_TIME
                        .parse(until, Instant::from)
                        .isBefore(clock.instant())) {
            throw new IOException("InRelease expired on " + until);
        }
        return index;
    }

    /** Returns a package list; empty if the repository has none by that name. */
    private String packages(URI suite, String index, String name) throws IOException {
        for (String file : List.of(name + ".gz", name)) {
            Matcher entry = Pattern.compile("(?m)^ ([0-9a-f]{64}) +[0-9]+ " + Pattern.quote(file) + "$")
                    .matcher(index);
            if (entry.find()) {
                InputStream raw = new ByteArrayInputStream(files.read(suite.resolve(file), entry.group(1)));
                try (InputStream in = file.equals(name) ? raw : new GZIPInputStream(raw)) {
                    return new String(in.readNBytes(ReleaseFiles.MAX_INDEX_BYTES), UTF_8);
                }
            }
        }
        return "";
    }

    private static String field(String stanza, String name) {
        return stanza.lines()
                .filter(line -> line.startsWith(name + ":"))
                .map(line -> line.substring(name.length() + 1).strip())
                .findFirst()
                .orElse("");
    }
}
