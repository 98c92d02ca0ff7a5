package dev.covey.e2e.acceptance.install;

import dev.covey.e2e.lab.BuiltProgram;
import dev.covey.e2e.lab.LabHost;
import dev.covey.node.bundle.PackageBuilder;
import dev.covey.node.bundle.PackageTarball;
import java.nio.file.Path;
import java.time.Duration;

/** Makes Debian packages of the program that the tests run. */
final class BuiltPackages {
    private BuiltPackages() {}

    /** Writes a package with this version into a host's /root/packages, and returns its file name. */
    static String deb(LabHost host, String version) {
        Path home = BuiltProgram.home();
        PackageTarball tarball = new PackageBuilder(home, home.resolve("cache")).tarball();
        Path root = Path.of(System.getProperty("covey.root", "..")).toAbsolutePath();
        host.run(Duration.ofMinutes(5), """
                root='%1$s' && . "$root/tools/lib.sh" && . "$root/tools/package.sh" && mkdir -p /root/packages &&
                ln -sf '%2$s' /root/packages/covey-linux-%3$s.tar.gz && make_deb /root/packages %3$s %4$s
                """.formatted(root, tarball.file(), PackageBuilder.architecture(), version));
        return fileName(version);
    }

    /** Returns the file name of the package with a version. */
    static String fileName(String version) {
        return "covey_%s_%s.deb".formatted(version, PackageBuilder.architecture());
    }
}
