package dev.covey.e2e.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.node.fixtures.ShellRunner;
import java.time.Duration;
import java.util.List;
import org.awaitility.Awaitility;

/**
 * A virtual machine on a lab's switch: a bare Debian 13 with its own kernel, systemd, control groups of version 2 and
 * AppArmor. It uses KVM where that can boot it, and is slow elsewhere. Commands reach it over SSH from another host,
 * which also runs QEMU, so that the machine ends with the lab.
 */
public final class Debian13Machine {
    /** For a boot or a command in emulation, on a busy machine. */
    public static final Duration BOUND = Duration.ofMinutes(20);

    /** The image has no host keys, as a cloud's image has none. */
    private static final String HOST_KEYS = "[Service]\\nExecStartPre=\\nExecStartPre=/usr/bin/ssh-keygen -A\\n";

    private static final String SSH =
            "ssh -q -i /root/vm/key -o StrictHostKeyChecking=no -o UserKnownHostsFile=/dev/null"
                    + " -o ConnectTimeout=60 -o ServerAliveInterval=30 -o ControlMaster=auto -o ControlPath=/root/vm/ssh"
                    + " -o ControlPersist=1h root@";

    private static final String KVM = "-accel kvm -cpu host -smp 2";

    /** With two processors, QEMU 7.2 may run code that the other one is patching, which crashes Java. */
    private static final String EMULATION = "-accel tcg,tb-size=1024 -cpu Westmere -smp 1";

    private final LabHost hypervisor;
    private final String address;
    private final RunningProcess qemu;
    private final boolean emulated;

    /**
     * Boots a new machine.
     *
     * @param hypervisor a host with this machine's programs, whose interface joins a bridge
     * @param number the last part of the machine's address
     */
    public Debian13Machine(LabHost hypervisor, int number) {
        this.hypervisor = hypervisor;
        this.address = "10.77.0." + number;
        String kernel = TestImages.path("debian13-vm.kernel");
        hypervisor.run("""
                set -e; mkdir /root/vm; ssh-keygen -q -t ed25519 -N '' -f /root/vm/key
                qemu-img create -q -f qcow2 -F qcow2 -b %s /root/vm/disk.qcow2
                ip link add br0 type bridge; ip tuntap add mode tap tap0; ip address flush dev eth0
                ip link set eth0 master br0; ip link set tap0 master br0 up; ip link set br0 up
                ip address add %s/24 dev br0
                """.formatted(TestImages.path("debian13-vm.qcow2"), hypervisor.address()));
        emulated = !hasKvm(kernel);
        System.out.println("Debian 13 runs " + (emulated ? "in emulation" : "with KVM"));
        qemu = hypervisor.start("qemu", "bash -c " + quoted(qemuCommand(kernel)));
        awaitBoot("");
    }

    /**
     * The address and the key come from the kernel's command line (systemd-network-generator(8),
     * systemd.system-credentials(7)). The mitigations and the tests of ciphers only cost time in emulation.
     */
    private String qemuCommand(String kernel) {
        return """
            exec qemu-system-x86_64 %s -m 3G -nodefaults -display none -serial stdio \\
                -kernel %s -initrd %s -drive file=/root/vm/disk.qcow2,if=virtio,cache=unsafe \\
                -netdev tap,id=lan,ifname=tap0,script=no -device virtio-net-pci,netdev=lan -device virtio-rng-pci \\
                -append "root=/dev/vda ro console=ttyS0 quiet mitigations=off cryptomgr.notests
                    no_timer_check net.ifnames=0
                    ip=%s::10.77.0.254:255.255.255.0:vm:eth0:none systemd.hostname=vm
                    systemd.set_credential_binary=ssh.authorized_keys.root:$(base64 -w0 /root/vm/key.pub)
                    systemd.set_credential_binary=systemd.unit-dropin.ssh.service:$(printf '%s' | base64 -w0)"
            """.formatted(
                        emulated ? EMULATION : KVM, kernel, TestImages.path("debian13-vm.initrd"), address, HOST_KEYS);
    }

    /** Some machines have a /dev/kvm that runs only special kernels, so it must get as far as looking for its root. */
    private boolean hasKvm(String kernel) {
        String trial = """
                timeout 15 qemu-system-x86_64 %s -nodefaults -display none -serial stdio -no-reboot -kernel %s \
                -append 'console=ttyS0 panic=-1' </dev/null""".formatted(KVM, kernel);
        return hypervisor.tried(BOUND, trial).contains("Unable to mount root");
    }

    private static String quoted(String text) {
        return "'" + text.replace("'", "'\\''") + "'";
    }

    private void awaitBoot(String earlierBoot) {
        Awaitility.await("Debian 13 boots")
                .atMost(BOUND)
                .pollInterval(Duration.ofSeconds(2))
                .pollInSameThread()
                .failFast(() -> assertThat(qemu.alive()).as(qemu::output).isTrue())
                .untilAsserted(() -> {
                    ShellRunner.Result boot = result("cat /proc/sys/kernel/random/boot_id");
                    assertThat(boot.exit()).as(qemu::output).isZero();
                    assertThat(boot.output()).isNotEqualTo(earlierBoot);
                });
    }

    /** Returns whether it runs without KVM, and so executes Java about fifty times more slowly. */
    public boolean isEmulated() {
        return emulated;
    }

    /** Returns its IP address. */
    public String address() {
        return address;
    }

    /** Runs a script as root, and returns how it ended. */
    public ShellRunner.Result result(String script) {
        return hypervisor.result(BOUND, SSH + address + " " + quoted(script) + " </dev/null");
    }

    /** Runs a script as root that must succeed, and returns both of its streams. */
    public String run(String script) {
        return result(script).orThrow(List.of(script));
    }

    /** Reboots it in the normal way, and waits until it accepts logins again. */
    public void reboot() {
        String boot = run("cat /proc/sys/kernel/random/boot_id");
        var _ = result("systemctl reboot");
        awaitBoot(boot);
    }
}
