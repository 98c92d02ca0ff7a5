package dev.covey.e2e.acceptance.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.e2e.acceptance.BrowserStory;
import dev.covey.e2e.acceptance.InProcessCli;
import dev.covey.e2e.acceptance.PodmanSetup;
import dev.covey.e2e.acceptance.TestMachines;
import dev.covey.e2e.acceptance.VpnTestCluster;
import dev.covey.e2e.lab.HostCondition;
import dev.covey.e2e.lab.LabHost;
import dev.covey.e2e.lab.RunningProcess;
import dev.covey.node.fixtures.ShellRunner;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/**
 * Three masters, three workers of which two are among them, and a host outside with the probes. The pager is on the
 * active master, which no test breaks.
 */
final class HealthLab {
    static final String WEB_SERVER = "11.77.0.21";
    private static final String PASSWORD = "only for this lab";
    private static final Duration BOUND = Duration.ofSeconds(20);

    /** The application asks the outside host every two seconds how it should fail, so its replacements fail too. */
    private static final String IMAGE = """
            mkdir -p /root/app/{bin,www/cgi-bin} && cd /root/app && cp "$(command -v busybox)" bin/busybox
            for each in $(busybox --list | grep -vx busybox); do ln -s busybox bin/$each; done
            cat >www/cgi-bin/write <<'END'
            #!/bin/sh
            head -c 1000000 /dev/urandom >/data/new && sync /data/new && rm /data/new && echo && echo ok
            END
            cat >serve <<'END'
            #!/bin/sh
            trap exit TERM
            echo ok >/www/health
            while :; do
                mode=$(timeout 3 wget -qO- http://10.77.0.20:8000/$1 2>/dev/null)
                case $mode in
                [0-9]) echo "giving up"; exit $mode ;;
                memory) exec tail /dev/zero ;;
                child) killall -q httpd; tail /dev/zero ;;
                deaf) killall -q httpd ;;
                sick) rm -f /www/health ;;
                hang) killall -q -STOP httpd ;;
                *) echo ok >/www/health; killall -q -CONT httpd || httpd -p 80 -h /www ;;
                esac
                sleep 2 & wait $!
            done
            END
            chmod +x serve www/cgi-bin/write && tar -cf /root/app.tar .
            """;

    final TestMachines machines;
    final LabHost one;
    final LabHost two;
    final LabHost three;
    final LabHost four;
    final LabHost outside;
    final WebhookPager pager;

    private final BrowserStory story = new BrowserStory("health.spec.ts");
    private int starts;

    HealthLab(TestMachines machines) {
        TestMachines.needPodman();
        this.machines = machines;
        one = machines.host("one", 1);
        two = machines.host("two", 2);
        three = machines.host("three", 3);
        four = machines.host("four", 4, HostCondition.VOLATILE_DISK);
        outside = machines.host("outside", 20);
        pager = new WebhookPager(one);
        RunningProcess first = machines.start(one, "node", "create lab --no-worker");
        one.run(IMAGE);
        outside.address(WEB_SERVER + "/24");
        outside.run("mkdir /root/modes");
        var _ = outside.start("modes", "busybox httpd -f -p 8000 -h /root/modes");
        TestMachines.ready(one, first);
        for (LabHost worker : workers()) {
            PodmanSetup.prepare(worker);
            worker.route("11.77.0.0/24 dev eth0");
            String string =
                    machines.value(one, "join-info --role " + (worker.equals(four) ? "worker" : "master,worker"));
            machines.start(worker, "node", "join " + string);
        }
        InProcessCli.client(one).post("/v1/admins", Map.of("name", "tester", "role", "admin", "password", PASSWORD));
        covey("image import app /root/app.tar");
        covey("network create private");
        covey("flavor create small --cpu 0.2 --memory 32MiB");
        covey("cluster update --guest-allow-network " + outside.address());
        covey("webhook create pager --severity alarm --url " + pager.start());
        VpnTestCluster.until(
                "all are ready",
                () -> api("masters").at("/quorum/reached").asInt() == 3
                        && api("nodes")
                                        .path("items")
                                        .valueStream()
                                        .filter(node -> node.at("/status/state")
                                                .asString()
                                                .equals("Ready"))
                                        .count()
                                == 4);
    }

    List<LabHost> workers() {
        return List.of(two, three, four);
    }

    String covey(String arguments) {
        return machines.covey(one, arguments);
    }

    JsonNode api(String path) {
        return TestMachines.asked(one, path);
    }

    /** Tells the applications with this name how to fail; an empty mode lets them work. */
    void setMode(String application, String mode) {
        outside.run("echo '%s' >/root/modes/%s".formatted(mode, application));
    }

    /** Returns whether a script succeeds on the outside host. */
    boolean succeeds(String script) {
        return outside.exitOf(BOUND, script) == 0;
    }

    /** Returns whether a web server answers "ok". */
    boolean serves(LabHost host, int port, String path) {
        return succeeds("curl -fs -m 4 http://%s:%d/%s | grep -q ok".formatted(host.address(), port, path));
    }

    /** Returns the name of an instance's container. */
    String container(String instance) {
        return "covey-" + api("instances/" + instance).path("id").asString();
    }

    void startCovey(LabHost host) {
        host.run("rm -f /var/lib/covey/run/ready");
        TestMachines.ready(host, machines.start(host, "again-" + ++starts, "server"));
    }

    void powerOn(LabHost host) {
        host.boot();
        PodmanSetup.prepare(host);
        startCovey(host);
    }

    /** Runs the browser's test whose title has this text, and returns its output. */
    String browse(String test, Map<String, String> variables) {
        Map<String, String> all = new HashMap<>(variables);
        all.put("COVEY_TEST", test);
        all.put("COVEY_URL", "https://%s:8443".formatted(one.address()));
        all.put("COVEY_PASSWORD", PASSWORD);
        try {
            ShellRunner.Result result = story.run(outside, all);
            assertThat(result.exit()).as(result.output()).isZero();
            return result.output();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
