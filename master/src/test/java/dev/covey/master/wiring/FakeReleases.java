package dev.covey.master.wiring;

import dev.covey.master.cluster.upgrade.ReleaseRepository;
import dev.covey.master.platform.version.ReleaseVersion;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.runtime.blob.BlobStore;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/** A repository in which a source's name is the version that it offers, for amd64 only. */
final class FakeReleases implements ReleaseRepository {
    @Override
    public Release find(String source, Optional<ReleaseVersion> version) {
        ReleaseVersion offered = ReleaseVersion.parse(source)
                .orElseThrow(() -> new ProblemException(new Problem.Invalid("source", "a version", "none")));
        return new Release(offered, Map.of("amd64", new Artifact("file:/none", "0".repeat(64))));
    }

    @Override
    public Path download(Artifact artifact) {
        throw new UnsupportedOperationException("only the job downloads");
    }

    @Override
    public BlobStore downloads() {
        return new BlobStore(Path.of("target", "packages"));
    }
}
