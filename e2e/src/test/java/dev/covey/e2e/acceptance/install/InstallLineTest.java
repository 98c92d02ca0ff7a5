package dev.covey.e2e.acceptance.install;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.e2e.acceptance.TestMachines;
import dev.covey.e2e.acceptance.VpnTestCluster;
import dev.covey.e2e.lab.BuiltProgram;
import dev.covey.e2e.lab.LabHost;
import dev.covey.node.bundle.PackageBuilder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The line that installs a published release on a first server, against a web server in the lab. */
@Tag("acceptance")
final class InstallLineTest {

    private static final Duration BOUND = Duration.ofMinutes(5);

    /** Returns the script that publishes a tarball and prints the line. HAProxy redirects downloads, as GitHub does. */
    private static String publish(Path root, Path tarball) {
        return """
            set -e; root='%s'; . $root/tools/lib.sh; . $root/tools/package.sh
            release_url=https://10.77.0.20/releases
            mkdir -p /root/www/files; cd /root
            ln -s '%s' www/files/covey-linux-$(machine).tar.gz
            add_install_script www/files 1.2.3
            openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=releases \
                -addext subjectAltName=IP:10.77.0.20 -keyout site.pem.key -out site.pem 2>/dev/null
            cat >haproxy.cfg <<'END'
            listen releases
                mode http
                bind :443 ssl crt /root/site.pem alpn h2,http/1.1
                acl published path_beg /releases/latest/download/ /releases/download/v1.2.3/
                http-request redirect location /files/%%[path,word(-1,/)] if published
                server files 127.0.0.1:80
            END
            install_line
            """.formatted(root, tarball);
    }

    @Test
    void aServerWithoutJavaGetsAVerifiedPackageAndRunsACluster() {
        TestMachines.play(machines -> {
            LabHost site = machines.host("site", 20);
            LabHost server = machines.host("server", 1);
            Path home = BuiltProgram.home();
            Path tarball =
                    new PackageBuilder(home, home.resolve("cache")).tarball().file();
            Path root = Path.of(System.getProperty("covey.root", "..")).toAbsolutePath();
            String line = site.run(publish(root, tarball)).strip();
            site.start("httpd", "busybox httpd -f -h /root/www");
            site.start("haproxy", "haproxy -db -f /root/haproxy.cfg");
            Files.copy(site.path("/root/site.pem"), server.path("/root/site.pem"));
            server.run("mount -t tmpfs none /usr/lib/jvm");
            String shell = "sudo() { \"$@\"; }; export CURL_CA_BUNDLE=/root/site.pem COVEY_WARM=no; unset COVEY_XRAY; ";
            VpnTestCluster.until(
                    "the site serves",
                    () -> server.exitOf(BOUND, shell + "curl -f https://10.77.0.20/files/install.sh") == 0);
            String install = shell + line + " --masquerade 10.77.0.20:443";

            site.run("ln -sf /root/site.pem /root/www/files/covey-linux-*");
            assertThat(server.tried(BOUND, install)).contains("Nothing was installed");
            site.run("ln -sf '%s' /root/www/files/covey-linux-*".formatted(tarball));
            assertThat(server.run(BOUND, install)).contains("vless://");

            assertThat(server.run(BOUND, "/usr/local/bin/covey status")).contains("1 master, 1 worker");
        });
    }
}
