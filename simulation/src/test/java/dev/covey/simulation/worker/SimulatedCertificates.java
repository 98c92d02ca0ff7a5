package dev.covey.simulation.worker;

import com.google.protobuf.ByteString;
import dev.covey.agent.platform.session.AgentCertificates;
import dev.covey.agent.platform.session.MasterAddressBook;
import dev.covey.simulation.time.NodeClock;
import dev.covey.wire.MastersList;
import dev.covey.wire.v1.HeldCertificates;
import dev.covey.wire.v1.Renewed;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Certificates without cryptography: the authority's signature is a digest, and a certificate is the moment at which it
 * expires.
 */
public final class SimulatedCertificates implements AgentCertificates {

    /** Shorter than in earnest, so that a story is soon longer. */
    private static final Duration LIFE = Duration.ofHours(1);

    private final NodeClock clock;
    private final MasterAddressBook.TextStorage storage;
    private Instant expiry;

    /** The certificate on a shelf; a machine begins with one that was issued at the beginning. */
    public SimulatedCertificates(NodeClock clock, MasterAddressBook.TextStorage storage) {
        this.clock = clock;
        this.storage = storage;
        this.expiry = storage.read().map(Instant::parse).orElse(NodeClock.BEGINNING.plus(LIFE));
    }

    /** A certificate from now on, as the active master issues it. */
    public static Renewed issue(Instant now) {
        return Renewed.newBuilder()
                .addChain(ByteString.copyFromUtf8(now.plus(LIFE).toString()))
                .build();
    }

    /** When the certificate expires. */
    public Instant expiry() {
        return expiry;
    }

    /** The authority's signature of a list of masters. */
    public static byte[] sign(byte[] content) {
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            digest.update(MastersList.HEADING.getBytes(StandardCharsets.UTF_8));
            return digest.digest(content);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java platform has SHA-256", e);
        }
    }

    @Override
    public boolean renewalDue() {
        Duration left = Duration.between(clock.instant(), expiry());
        return left.compareTo(LIFE.dividedBy(2)) <= 0;
    }

    @Override
    public boolean masterKeysDue() {
        return false;
    }

    @Override
    public byte[] signingRequest() {
        return new byte[0];
    }

    @Override
    public void renewed(List<byte[]> chain, List<byte[]> authorities, Optional<byte[]> masterKeys) {
        String text = new String(chain.getFirst(), StandardCharsets.UTF_8);
        expiry = Instant.parse(text);
        storage.write(text);
    }

    @Override
    public void updateTrust(List<byte[]> authorities, String replacedKey) {}

    @Override
    public HeldCertificates held() {
        return HeldCertificates.getDefaultInstance();
    }

    @Override
    public boolean verify(String heading, byte[] content, byte[] signature) {
        return MastersList.HEADING.equals(heading) && MessageDigest.isEqual(signature, sign(content));
    }
}
