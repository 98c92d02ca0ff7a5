package dev.covey.agent.guests.docker;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.covey.agent.platform.packages.InstalledVersion;
import dev.covey.agent.platform.packages.SupportedProgram;
import org.junit.jupiter.api.Tag;

/** Docker with the containerd store, which is the default of a new Docker 29. */
@Tag("long")
@Tag("integration")
final class DockerContainerdTest extends ContainerEngineConformance {

    @Override
    String program() {
        assumeTrue(
                new InstalledVersion(SupportedProgram.DOCKER, IsolatedEngine.PROGRAMS)
                        .version()
                        .filter(found -> found.major() >= 28)
                        .isPresent(),
                "needs Docker 28: add --suite=forky");
        return "dockerd";
    }

    @Override
    String script() {
        return DockerEngineTest.SCRIPT.strip() + " --feature containerd-snapshotter=true";
    }
}
