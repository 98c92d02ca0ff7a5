package dev.covey.master.vpn.subscription.relay;

import dev.covey.master.vpn.subscription.profile.AccountDetails;
import dev.covey.model.ProblemException;
import dev.covey.model.SealedSecret;
import dev.covey.model.Sha256Digests;
import dev.covey.model.StoredAt;
import dev.covey.model.json.Json;
import dev.covey.model.json.StoredJson;
import dev.covey.pki.RandomSource;
import dev.covey.pki.seal.SealKeys;
import dev.covey.pki.seal.SecretSealer;
import dev.covey.pki.secretfile.SecretFile;
import dev.covey.pki.token.BearerTokens;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.crypto.spec.SecretKeySpec;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The last profile that a node relayed for each token, one file each. A file is named after the token's hash and
 * encrypted with a key derived from the token, so the disk reveals neither subscription URLs nor credentials. Disk
 * failures are logged and only lose the cached copy. Thread-safe.
 */
public final class ProfileCache {

    private static final Logger LOG = LoggerFactory.getLogger(ProfileCache.class);
    private static final Pattern FILE_NAME = Pattern.compile("[0-9a-f]{64}");

    /** An older copy is probably worse than the profile that the app already has. */
    private static final Duration MAX_AGE = Duration.ofDays(7);

    /** Traffic counters change all the time; they alone cause a write only this often. */
    private static final Duration REWRITE_AFTER = Duration.ofMinutes(10);

    private final Path directory;
    private final int capacity;
    private final SplitListCache lists;
    private final LogoCache logo;
    private final InstantSource clock;
    private final RandomSource random;

    /** The revision at which each hash was last known to be valid, least recently saved first. */
    private final SequencedMap<String, Long> revisions = new LinkedHashMap<>();

    @StoredAt("file/subscription")
    private record SavedProfile(Instant savedAt, RelayedProfile profile) {}

    /** Opens the copies in a directory, which holds at most {@code capacity} of them. */
    public ProfileCache(Path directory, int capacity, InstantSource clock, RandomSource random) {
        this.directory = directory;
        this.capacity = capacity;
        this.lists = new SplitListCache(directory.resolve("lists"));
        this.logo = new LogoCache(directory.resolve("logo.json"));
        this.clock = clock;
        this.random = random;
        try {
            SecretFile.ensurePrivateDirectory(directory);
            try (Stream<Path> files = Files.list(directory)) {
                files.map(file -> String.valueOf(file.getFileName()))
                        .filter(FILE_NAME.asMatchPredicate())
                        .forEach(hash -> revisions.put(hash, 0L));
            }
        } catch (IOException | ProblemException e) {
            LOG.warn("Cannot open the saved subscriptions: {}", e.getMessage());
        }
    }

    /** Returns the copy for a token, unless it is too old or its account has expired since. */
    synchronized Optional<RelayedProfile> get(String token) {
        return read(token, MAX_AGE)
                .filter(profile -> profile.account()
                        .expiresAt()
                        .map(clock.instant()::isBefore)
                        .orElse(true));
    }

    synchronized void put(String token, RelayedProfile profile, long revision) {
        String hash = BearerTokens.hash(token);
        if (read(token, REWRITE_AFTER)
                .filter(old -> differsOnlyInUsage(old, profile))
                .isPresent()) {
            return;
        }
        try {
            byte[] json = Json.bytes(new SavedProfile(clock.instant(), profile));
            SecretFile.write(
                    directory.resolve(hash), sealer(token).seal(hash, json).box());
            revisions.putLast(hash, revision);
        } catch (ProblemException | IllegalArgumentException e) {
            LOG.warn("Cannot save a subscription: {}", e.getMessage());
        }
        if (revisions.size() > capacity) {
            remove(revisions.sequencedKeySet().getFirst());
        }
    }

    synchronized void remove(String hash) {
        try {
            if (revisions.remove(hash) != null) {
                SecretFile.delete(directory.resolve(hash));
            }
        } catch (ProblemException e) {
            LOG.warn("Cannot delete a saved subscription: {}", e.getMessage());
        }
    }

    SplitListCache lists() {
        return lists;
    }

    LogoCache logo() {
        return logo;
    }

    /** Deletes all copies. */
    public synchronized void clear() {
        List.copyOf(revisions.keySet()).forEach(this::remove);
        logo.put("");
    }

    /** Returns the hashes of all copies, each with the revision at which it was last valid. */
    synchronized Map<String, Long> revisions() {
        return Map.copyOf(revisions);
    }

    synchronized void markValid(Collection<String> hashes, long revision) {
        hashes.forEach(hash -> revisions.replace(hash, revision));
    }

    private static boolean differsOnlyInUsage(RelayedProfile one, RelayedProfile other) {
        return one.servers().equals(other.servers())
                && one.split().equals(other.split())
                && one.title().equals(other.title())
                && one.supportUrl().equals(other.supportUrl())
                && one.branding().equals(other.branding())
                && one.urls().equals(other.urls())
                && one.details()
                        .map(AccountDetails::deviceLimit)
                        .equals(other.details().map(AccountDetails::deviceLimit))
                && one.details()
                        .map(AccountDetails::devices)
                        .equals(other.details().map(AccountDetails::devices))
                && one.account().expiresAt().equals(other.account().expiresAt());
    }

    private Optional<RelayedProfile> read(String token, Duration maxAge) {
        String hash = BearerTokens.hash(token);
        if (!revisions.containsKey(hash)) {
            return Optional.empty();
        }
        try {
            return SecretFile.readText(directory.resolve(hash), 2 * SecretSealer.MAX_BYTES)
                    .map(box -> sealer(token).open(hash, new SealedSecret(box)))
                    .map(json -> StoredJson.read(json, SavedProfile.class))
                    .filter(saved -> saved.savedAt().plus(maxAge).isAfter(clock.instant()))
                    .map(SavedProfile::profile);
        } catch (ProblemException e) {
            LOG.warn("A saved subscription is damaged and will be deleted.");
            remove(hash);
            return Optional.empty();
        }
    }

    /** A token has 142 random bits, so a plain hash is enough to derive a key. */
    private SecretSealer sealer(String token) {
        var key = new SecretKeySpec(Sha256Digests.sha256(Json.utf8("covey profile cache " + token)), "AES");
        return new SecretSealer(new SealKeys(List.of(new SealKeys.SealKey("00000000", key))), random);
    }
}
