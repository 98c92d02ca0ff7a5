package dev.covey.e2e.rules;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.Dependency;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

final class LibraryFenceTest {
    /**
     * A library and the packages (with those below) that may know it.
     *
     * @param most how many packages may, in all
     */
    record Fence(String library, int most, List<String> packages) {
        @Override
        public String toString() {
            return library + " only in " + packages;
        }
    }

    private static final int ANY = 1000;

    static Stream<Fence> fences() {
        return Stream.of(
                fence("tools.jackson.databind.json.", 1, "model.json"),
                fence("tools.jackson.databind.ObjectMapper", 1, "model.json"),
                fence("tools.jackson.databind.cfg.", 1, "model.json"),
                fence("com.fasterxml.jackson.", ANY, "model.json", "master"),
                fence("org.snakeyaml.", 3, "cli.apply", "cli.output", "compose"),
                fence("org.sqlite.", 1, "importer.database"),
                fence("io.grpc.", ANY, "wire", "store", "agent.vpn.xray"),
                fence(
                        "com.google.protobuf.",
                        ANY,
                        "wire",
                        "store",
                        "agent",
                        "master.platform.dispatch",
                        "master.cluster.certificates"),
                fence("org.eclipse.jetty.", 1, "master.platform.server"),
                fence("org.apache.sshd.", 1, "master.cluster.membership.ssh"),
                fence("org.bouncycastle.", ANY, "pki"),
                fence("com.google.crypto.tink.", 1, "pki.passphrase"),
                fence("org.eclipse.angus.", 1, "master"),
                fence("jakarta.mail.", 1, "master"),
                fence("org.xbill.DNS.", 1, "master"),
                fence("org.shredzone.acme4j.", 1, "master"),
                fence("com.nimbusds.", 1, "master.cluster.administrators"),
                fence("net.minidev.", 0),
                fence("de.siegmar.", 1, "master.platform.kinds"),
                fence("io.nayuki.", 2, "master", "cli", "node"),
                fence("io.prometheus.", 1, "master.platform.metrics"),
                fence("picocli.", ANY, "cli", "node"),
                fence("org.apache.hc.", 3, "cli.client", "agent.guests.docker", "master.platform.outbound"),
                fence("org.jline.", 1, "cli"),
                fence("ch.qos.logback.", ANY, "node"),
                fence("org.slf4j.", ANY, "runtime", "store", "wire", "master", "agent", "node"),
                fence("io.netty.", 0),
                fence("com.google.common.", 0),
                // Some libraries log through it; the program redirects that.
                fence("java.util.logging.", 1, "node"),
                fence("sun.misc.", 0),
                fence("java.io.ObjectInputStream", 0),
                fence("java.io.ObjectOutputStream", 0));
    }

    @ParameterizedTest
    @MethodSource("fences")
    void aLibraryIsUsedOnlyInItsAllowedPackages(Fence fence) {
        RuleViolations violations = new RuleViolations(
                "fence",
                "a heavy library is reached through one place, so that it can be replaced"
                        + " and its traps are handled once; use that package's own types");
        List<Dependency> uses = CompiledClasses.written()
                .flatMap(type -> type.getDirectDependenciesFromSelf().stream())
                .filter(use -> use.getTargetClass().getName().startsWith(fence.library))
                .toList();
        uses.stream()
                .filter(use -> !CompiledClasses.within(origin(use), fence.packages))
                .forEach(use -> violations.add(origin(use), use.getDescription()));
        Set<String> packages =
                uses.stream().map(LibraryFenceTest::origin).collect(Collectors.toCollection(TreeSet::new));
        assertThat(packages)
                .as("packages that know %s; at most %d may", fence.library, fence.most)
                .hasSizeLessThanOrEqualTo(fence.most);
        violations.assertNone();
    }

    private static String origin(Dependency use) {
        return use.getOriginClass().getPackageName();
    }

    private static Fence fence(String library, int most, String... packages) {
        return new Fence(library, most, List.of(packages));
    }
}
