package dev.covey.e2e.acceptance;

import dev.covey.e2e.lab.LabHost;
import org.junit.jupiter.api.Assumptions;

/** Gives test hosts what Podman needs there, and images without a registry. */
public final class PodmanSetup {

    private static final String SETTINGS = """
            mkdir -p /etc/containers
            cat >/etc/containers/containers.conf <<'END'
            [containers]
            default_ulimits = ["nofile=4096:4096", "nproc=4096:4096"]
            [engine]
            runtime = "runc"
            events_logger = "file"
            END
            # Podman expects systemd, which only some hosts run.
            [ -d /run/systemd/system ] || echo 'cgroup_manager = "cgroupfs"' >>/etc/containers/containers.conf
            cat >/etc/containers/storage.conf <<'END'
            [storage]
            driver = "vfs"
            graphroot = "/var/lib/containers/storage"
            runroot = "/run/containers/storage"
            END
            """;

    /** The host's own view of them ends with its network namespace's /sys. */
    private static final String CONTROL_GROUPS = """
            [ ! -d /run/systemd/system ] || exit 0
            mount --make-rshared / # as systemd does
            mount -t tmpfs cgroup /sys/fs/cgroup
            for each in cpu cpuacct cpuset memory devices freezer blkio pids; do
                mkdir -p /sys/fs/cgroup/$each
                mount -t cgroup -o $each cgroup /sys/fs/cgroup/$each
            done
            mkdir -p /sys/fs/cgroup/systemd
            mount -t cgroup -o none,name=systemd cgroup /sys/fs/cgroup/systemd
            """;

    private PodmanSetup() {}

    /** Lets a host run containers. */
    public static void prepare(LabHost host) {
        if (host.exitOf(java.time.Duration.ofSeconds(20), CONTROL_GROUPS) != 0) {
            Assumptions.abort("needs control groups of the first version for containers");
        }
        host.run(SETTINGS);
    }

    /** Writes a root file system with a web server that says where it is. */
    public static void image(LabHost host, String file) {
        host.run("""
                mkdir -p /root/image/bin /root/image/www
                cp "$(command -v busybox)" /root/image/bin/busybox
                for each in sh httpd hostname sleep cat env tty; do
                    ln -sf busybox /root/image/bin/$each
                done
                tar -C /root/image -cf %s .
                """.formatted(file));
    }

    /**
     * Has a registry on a host, with an image out of a root file system.
     *
     * @param password that the registry asks 'ci' for
     * @return what the image is called there, on that host
     */
    public static String registry(LabHost host, String file, String password) {
        host.run("""
                perl -e 'print "ci:", crypt("%s", q($2y$05$) . "a" x 22), "\n"' >/root/registry.users
                """.formatted(password));
        startRegistry(host, "auth: { htpasswd: { realm: lab, path: /root/registry.users } }");
        host.run("""
                podman import -q %1$s localhost:5000/web:1
                for try in $(seq 50); do
                    podman push -q --creds 'ci:%2$s' localhost:5000/web:1 && break
                    sleep 0.2
                done
                podman rmi localhost:5000/web:1
                """.formatted(file, password));
        return "localhost:5000/web:1";
    }

    /** Starts a registry at localhost:5000 that asks for no password. */
    public static void openRegistry(LabHost host) {
        startRegistry(host, "");
        host.run("curl -s --retry 20 --retry-connrefused --retry-delay 1 localhost:5000/v2/");
    }

    private static void startRegistry(LabHost host, String settings) {
        host.run("""
                cat >/root/registry.yml <<'END'
                version: 0.1
                storage: { filesystem: { rootdirectory: /root/registry } }
                http: { addr: "127.0.0.1:5000" }
                %s
                END
                mkdir -p /etc/containers/registries.conf.d
                printf '[[registry]]\\nlocation = "localhost:5000"\\ninsecure = true\\n' \\
                    >/etc/containers/registries.conf.d/lab.conf
                """.formatted(settings));
        host.start("registry", "docker-registry serve /root/registry.yml");
    }

    /** Writes a root file system with OpenSSH's server, out of the host's own. */
    public static void jumpImage(LabHost host, String file) {
        // From version 9.8 on, sshd runs these for each connection.
        String helpers =
                host.run("ls /usr/lib/openssh/sshd-* 2>/dev/null || :").strip().replace('\n', ' ');
        copied(host, file, "/usr/sbin/sshd", "/usr/bin/ssh-keygen", helpers);
    }

    /** Writes a root file system with socat, because BusyBox has no UDP server. */
    public static void socatImage(LabHost host, String file) {
        copied(host, file, "/usr/bin/socat");
    }

    /** Writes a root file system of a bare server, on which Covey can be installed. */
    public static void serverImage(LabHost host, String file, String xray) {
        copied(host, file, "/usr/bin/curl", "/bin/bash", xray);
    }

    /** A small system with some of the host's programs, and what they need. */
    private static void copied(LabHost host, String file, String... programs) {
        host.run("""
                rm -rf /root/copy && mkdir -p /root/copy && cd /root/copy
                mkdir -p bin usr/bin usr/sbin usr/local/bin etc/ssh root run tmp var/empty opt dev
                chmod 700 root
                busybox --install -s /root/copy/bin 2>/dev/null
                for each in bin/*; do ln -sfn busybox "$each"; done
                cp "$(command -v busybox)" bin/busybox.own && mv bin/busybox.own bin/busybox
                for each in %1$s; do rm -f "bin/${each##*/}" && cp "$each" usr/bin/; done
                [ ! -e usr/bin/sshd ] || mv usr/bin/sshd usr/sbin/
                [ ! -e usr/bin/sshd-session ] || { mkdir -p usr/lib/openssh && mv usr/bin/sshd-* usr/lib/openssh/; }
                [ ! -e usr/bin/bash ] || ln -sfn /usr/bin/bash bin/bash
                LD_LIBRARY_PATH=/lib/$(uname -m)-linux-gnu ldd %1$s "$JAVA/lib/server/libjvm.so" 2>/dev/null |
                    grep -o '/[^ :]*' | sort -u |
                    while read -r each; do
                        [ -f "$each" ] || continue
                        mkdir -p ".${each%%/*}" && cp -L "$each" ".$each"
                    done
                echo 'root:x:0:0::/root:/bin/sh' >etc/passwd
                echo 'sshd:x:100:100::/run/sshd:/bin/sh' >>etc/passwd
                printf 'root:x:0:\\nsshd:x:100:\\n' >etc/group
                echo 'PermitRootLogin prohibit-password' >etc/ssh/sshd_config
                tar -cf %2$s .
                """.replace("$JAVA", System.getProperty("java.home")).formatted(String.join(" ", programs), file));
    }

    /**
     * Writes /root/VERSION.tar: the same after {@link #image}, with a site that says which it is and has a page that
     * takes some of a processor's time.
     */
    public static void site(LabHost host, String version) {
        host.run("""
                cd /root/image && mkdir -p www/cgi-bin && echo %1$s >www/version
                cat >www/cgi-bin/work <<'END'
                #!/bin/sh
                i=0; while [ $i -lt 5000 ]; do i=$((i+1)); done
                echo; echo done
                END
                printf '#!/bin/sh\\nsleep 3; echo; cat /www/version\\n' >www/cgi-bin/slow
                chmod +x www/cgi-bin/work www/cgi-bin/slow
                tar -cf /root/%1$s.tar .
                """.formatted(version));
    }
}
