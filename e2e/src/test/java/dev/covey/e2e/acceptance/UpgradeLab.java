package dev.covey.e2e.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.e2e.lab.BuiltProgram;
import dev.covey.e2e.lab.LabHost;
import dev.covey.e2e.lab.ReleaseSamples;
import dev.covey.master.platform.version.ReleaseVersion;
import dev.covey.node.bundle.PackageBuilder;
import dev.covey.node.fixtures.ReleaseSigner;
import dev.covey.node.fixtures.ShellRunner;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Assumptions;

/**
 * Signed packages of the previous release and of this build, and the commands that install and upgrade them on hosts.
 */
public final class UpgradeLab {
    static final Duration BOUND = Duration.ofMinutes(12);

    /** The version that {@code ./dev test} has chosen. Without it, the tests that need the release are skipped. */
    private static final ReleaseVersion RELEASED = Optional.ofNullable(System.getenv("COVEY_PREVIOUS_VERSION"))
            .flatMap(ReleaseVersion::parse)
            .orElseGet(() -> ReleaseSamples.previous().version());

    /** The version of the previous release: the last one of the minor version before this build's. */
    public static final String PREVIOUS = RELEASED.toString();

    /** The version under which this build is published: the next minor one. */
    public static final String NEXT = RELEASED.major() + "." + (RELEASED.minor() + 1) + ".0";

    /** A version between the two, for a broken package. */
    public static final String PATCH = RELEASED.major() + "." + RELEASED.minor() + "." + (RELEASED.patch() + 1);

    public final ReleaseSigner signer;
    private final TestMachines machines;
    private final List<LabHost> hosts = new ArrayList<>();

    public UpgradeLab(TestMachines machines, Path folder) {
        this.machines = machines;
        this.signer = ReleaseSigner.create(folder);
    }

    /** Returns the installation of the previous release, which was built from its own commit. */
    public static Path previousRelease() {
        String home = System.getenv("COVEY_PREVIOUS_RELEASE");
        Assumptions.assumeTrue(home != null, "needs the previous release, which ./dev test builds");
        return Path.of(Objects.requireNonNull(home));
    }

    /** Publishes the previous release, as {@link #release} does with this build. */
    public Path releasePrevious(String edit) {
        return publish(previousRelease(), PREVIOUS, edit);
    }

    /**
     * Publishes the built program under a version number. To save time, the package links to Java and the libraries,
     * and cannot pack itself for new servers.
     *
     * @param edit a shell command that changes the installation in the current directory
     */
    public Path release(String version, String edit) {
        return publish(BuiltProgram.home(), version, """
                ln -sf $COVEY_XRAY bin/xray
                echo "Implementation-Version: $version" >../manifest
                $java/bin/jar --update --no-compress --file lib/covey.jar --manifest ../manifest
                """ + edit);
    }

    private Path publish(Path home, String version, String edit) {
        signer.run("""
                app='%s' java='%s' version=%s
                mkdir -p covey/lib covey-$version; cd covey
                cp -a $app/bin $app/share .; rm bin/covey-bundle
                ln -s $java runtime; ln -s $app/lib/* lib
                cp --remove-destination $app/lib/covey.jar lib
                %s
                cd ..; tar -czf covey-$version/covey-linux-$(machine).tar.gz covey; rm -r covey
                index_release covey-$version $version
                """.formatted(home, System.getProperty("java.home"), version, edit));
        return signer.folder()
                .resolve("covey-%s/covey-linux-%s.tar.gz".formatted(version, PackageBuilder.architecture()));
    }

    /** Installs a package in the layout of the install script. */
    public void install(LabHost host, Path tarball) {
        host.run(BOUND, """
                set -e; mkdir -p /opt/covey-first; cd /opt/covey-first
                tar --strip-components 1 -xzf %s; touch .complete
                touch cache # in place of the folder, so that no master spends time on packing
                ln -s $PWD /opt/covey; ln -s /opt/covey/bin/covey /usr/local/bin/covey
                """.formatted(tarball));
    }

    /** Copies the releases to {@code /srv} and trusts their key. */
    public void offerReleases(LabHost host) {
        host.run(BOUND, "cd %s && cp -r covey-* release-keys.gpg /srv".formatted(signer.folder()));
        runDocumented(host, "install -D");
    }

    public void create(LabHost host) {
        hosts.add(host);
        run(host, "covey create lab --no-worker --service --node-name " + host.name());
    }

    public void join(LabHost host, String role) {
        hosts.add(host);
        run(
                host,
                "covey join --service --node-name %s ".formatted(host.name())
                        + machines.value(hosts.getFirst(), "join-info --role " + role));
    }

    public void awaitThreeVotes() {
        VpnTestCluster.until(
                "three masters vote",
                () -> TestMachines.asked(hosts.getFirst(), "masters")
                                .at("/quorum/reached")
                                .asInt()
                        == 3);
    }

    public LabHost active() {
        String leader =
                TestMachines.asked(hosts.getFirst(), "masters").path("leader").asString();
        String name = TestMachines.asked(hosts.getFirst(), "nodes/" + leader)
                .path("name")
                .asString();
        return hosts.stream()
                .filter(host -> host.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    /** Waits until the nodes, in the order in which they joined, run these versions. */
    public void awaitVersions(String... versions) {
        Awaitility.await()
                .atMost(Duration.ofMinutes(2))
                .ignoreExceptions()
                .untilAsserted(() -> assertThat(hosts).extracting(this::version).containsExactly(versions));
    }

    private String version(LabHost host) {
        host.run("kill -0 $(cat /var/lib/covey/run/ready)");
        return TestMachines.asked(hosts.getFirst(), "nodes/" + host.name())
                .at("/status/version")
                .asString();
    }

    public String run(LabHost host, String command) {
        ShellRunner.Result result = attempt(host, command);
        assertThat(result.exit())
                .as(() -> command + "\n" + result.output() + logs())
                .isZero();
        return result.output();
    }

    /** Runs a command that must fail, and returns its output. */
    public String refused(LabHost host, String command) {
        ShellRunner.Result result = attempt(host, command);
        assertThat(result.exit()).as(result.output()).isNotZero();
        return result.output();
    }

    private static ShellRunner.Result attempt(LabHost host, String command) {
        ShellRunner.Result result =
                host.result(BOUND, "unset COVEY_XRAY; PATH=/usr/local/bin:$PATH; cd /srv; " + command);
        if (command.contains("upgrade")) {
            System.out.printf("%s$ %s%n%s", host.name(), command, result.output());
        }
        return result;
    }

    /** Runs the first block of docs/upgrading.md that has the text, and checks what it shows. */
    public void runDocumented(LabHost host, String text) {
        FencedCodeBlock block = FencedCodeBlock.of(Path.of("../docs/upgrading.md")).stream()
                .filter(each -> String.join("\n", each.body()).contains(text))
                .findFirst()
                .orElseThrow();
        for (FencedCodeBlock.Shown shown : block.shown()) {
            String output = run(host, withVersions(shown.command()));
            shown.answer()
                    .forEach(line -> assertThat(output).containsPattern(FencedCodeBlock.shape(withVersions(line))));
        }
    }

    private static String withVersions(String documented) {
        return documented.replace("0.3.0", NEXT).replace("0.2.0", PREVIOUS);
    }

    private String logs() {
        return hosts.stream()
                .map(host -> host.tried(BOUND, "hostname; tail -n 20 /var/log/units.log" + " /var/lib/covey/log/*"))
                .collect(Collectors.joining("\n"));
    }
}
