package dev.covey.agent.platform.session;

import com.google.protobuf.ByteString;
import dev.covey.wire.MastersList;
import dev.covey.wire.v1.HeldCertificates;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Certificates that are due when a test says so. */
final class FakeCertificates implements AgentCertificates {
    boolean due;
    boolean keysDue;
    HeldCertificates held = HeldCertificates.getDefaultInstance();
    Optional<String> keys = Optional.empty();

    @Nullable
    String chain;

    @Override
    public boolean renewalDue() {
        return due;
    }

    @Override
    public boolean masterKeysDue() {
        return keysDue;
    }

    @Override
    public byte[] signingRequest() {
        return new byte[] {1};
    }

    @Override
    public void renewed(List<byte[]> newChain, List<byte[]> authorities, Optional<byte[]> masterKeys) {
        keys = masterKeys.map(box -> ByteString.copyFrom(box).toStringUtf8());
        keysDue = keysDue && keys.isEmpty();
        chain = ByteString.copyFrom(newChain.getFirst()).toStringUtf8();
        due = false;
    }

    @Override
    public void updateTrust(List<byte[]> authorities, String replacedKey) {
        due = true;
    }

    @Override
    public HeldCertificates held() {
        return held;
    }

    @Override
    public boolean verify(String heading, byte[] content, byte[] signature) {
        return heading.equals(MastersList.HEADING) && Arrays.equals(signature, FakeMasters.SIGNATURE);
    }
}
