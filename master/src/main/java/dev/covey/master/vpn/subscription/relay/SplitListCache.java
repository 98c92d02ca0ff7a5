package dev.covey.master.vpn.subscription.relay;

import dev.covey.master.vpn.split.DestinationSet;
import dev.covey.master.vpn.split.SplitPolicy;
import dev.covey.master.vpn.split.SplitRouting;
import dev.covey.model.ProblemException;
import dev.covey.model.json.Json;
import dev.covey.model.json.StoredJson;
import dev.covey.model.vpn.SplitListSpec;
import dev.covey.pki.secretfile.SecretFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A node's copies of split lists, one file each, named by digest. Profiles only name their lists, so a list is fetched
 * and stored once for all users. Disk failures are logged and only lose the cached copy. Thread-safe; blocks.
 */
final class SplitListCache {

    private static final Logger LOG = LoggerFactory.getLogger(SplitListCache.class);

    /** Leaves room for earlier versions, which saved profiles may still name. */
    private static final int MAX_FILES = 4 * SplitListSpec.MAX_LISTS;

    private final Path directory;

    SplitListCache(Path directory) {
        this.directory = directory;
    }

    /** Returns the policies with all of their lists that this node has, or that {@code fetch} gives for a digest. */
    SplitRouting complete(Map<String, SplitPolicy> policies, Function<String, Optional<DestinationSet>> fetch) {
        Map<String, DestinationSet> lists = new HashMap<>();
        policies.values().stream()
                .map(SplitPolicy::list)
                .filter(digest -> digest.matches("[0-9a-f]{64}"))
                .distinct()
                .forEach(digest -> read(digest)
                        .or(() -> fetch.apply(digest).map(this::save))
                        .ifPresent(list -> lists.put(digest, list)));
        return new SplitRouting(policies, lists);
    }

    private Optional<DestinationSet> read(String digest) {
        try {
            return SecretFile.readText(directory.resolve(digest), SplitRouting.MAX_PROFILE_BYTES)
                    .map(json -> StoredJson.read(Json.utf8(json), DestinationSet.class))
                    .filter(list -> list.digest().equals(digest));
        } catch (ProblemException e) {
            LOG.warn("Cannot read a saved split list: {}", e.getMessage());
            return Optional.empty();
        }
    }

    private synchronized DestinationSet save(DestinationSet list) {
        try {
            SecretFile.ensurePrivateDirectory(directory);
            SecretFile.write(directory.resolve(list.digest()), Json.text(list));
            try (Stream<Path> files = Files.list(directory)) {
                files.sorted(Comparator.comparingLong(file -> -file.toFile().lastModified()))
                        .skip(MAX_FILES)
                        .forEach(SecretFile::delete);
            }
        } catch (IOException | ProblemException e) {
            LOG.warn("Cannot save a split list: {}", e.getMessage());
        }
        return list;
    }
}
