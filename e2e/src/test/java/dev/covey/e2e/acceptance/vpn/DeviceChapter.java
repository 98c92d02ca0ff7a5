package dev.covey.e2e.acceptance.vpn;

import static dev.covey.e2e.acceptance.VpnTestCluster.until;
import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.e2e.lab.LabHost;
import dev.covey.e2e.lab.RunningProcess;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;

/** Real programs on a device that sing-box has captured, for a user with a speed limit and a SOCKS exit. */
record DeviceChapter(VpnServiceTest.Hosts hosts) {

    private static final Duration BOUND = Duration.ofMinutes(2);
    private static final String USER = "device";
    private static final SubscribedApp APP = SubscribedApp.SING_BOX_TUN;

    void play(String route) throws Exception {
        LabHost laptop = hosts.laptop();
        LabHost server = hosts.internet().host;
        hosts.cluster().covey("user create %s --route %s --speed-limit 20".formatted(USER, route));
        laptop.run("ssh-keygen -q -t ed25519 -N '' -f /root/key; head -c 3000000 /dev/urandom >/root/upload");
        try (RunningProcess _ = hosts.cluster()
                        .machines()
                        .startSshd(server, laptop.run("cat /root/key.pub").strip());
                RunningProcess _ = server.start(
                        "http3",
                        "/usr/sbin/gtlsserver -q -d /root %s 443 /etc/bind/tls.key /etc/bind/tls.crt"
                                .formatted(EchoInternet.ABROAD));
                RunningProcess _ =
                        APP.start(laptop, hosts.cluster().value("user link " + USER) + "?format=" + APP.format)) {
            until(
                    "sing-box captures the device",
                    () -> laptop.run("ip route get " + EchoInternet.ABROAD).contains("dev tun"));
            String digest = laptop.run("sha256sum </root/upload").strip();
            assertThat(laptop.run(
                            BOUND,
                            "ssh -q -i /root/key -o StrictHostKeyChecking=no %s 'echo $SSH_CLIENT; tee /root/file | sha256sum' </root/upload"
                                    .formatted(EchoInternet.ABROAD)))
                    .as("an upload with ssh")
                    .startsWith(hosts.exits().host.address() + " ")
                    .contains(digest);
            assertThat(laptop.run(
                            BOUND,
                            "cd /root; gtlsclient -q --exit-on-all-streams-close --download . %s 443 https://localhost/file; sha256sum <file"
                                    .formatted(EchoInternet.ABROAD)))
                    .as("a download with HTTP/3")
                    .contains(digest);
            hosts.onLaptop().submit(this::callBesideDownloads).get();
        }
    }

    /** Prints the delay. It asserts only that each packet is answered. */
    private boolean callBesideDownloads() throws Exception {
        AtomicBoolean ended = new AtomicBoolean();
        List<Future<Boolean>> downloads = IntStream.range(0, 8)
                .mapToObj(_ -> hosts.onLaptop().submit(() -> transferUntil(ended)))
                .toList();
        List<Long> millis = new ArrayList<>();
        try (EchoFlow call = EchoFlow.Udp.open(APP, USER)) {
            for (int packet = 0; packet < 100; packet++) {
                long begun = System.nanoTime();
                call.ping(EchoFlow.TIMEOUT_MILLIS);
                millis.add((System.nanoTime() - begun) / 1_000_000);
                LockSupport.parkNanos(Duration.ofMillis(20).toNanos());
            }
        } finally {
            ended.set(true);
        }
        for (Future<Boolean> download : downloads) {
            download.get();
        }
        millis.sort(null);
        System.out.printf(
                "a call beside 8 transfers at 20 Mbit/s: 100 of 100 answered, median %d ms, longest %d ms%n",
                millis.get(50), millis.getLast());
        return true;
    }

    private static boolean transferUntil(AtomicBoolean ended) throws IOException {
        try (EchoFlow.Tcp flow = EchoFlow.Tcp.open(APP, USER, EchoInternet.ABROAD)) {
            while (!ended.get()) {
                flow.transfer();
            }
            return true;
        }
    }
}
