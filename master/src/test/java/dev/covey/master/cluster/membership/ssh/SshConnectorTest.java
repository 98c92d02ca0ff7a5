package dev.covey.master.cluster.membership.ssh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.covey.master.cluster.membership.SshHostKey;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.time.Duration;
import java.util.List;
import org.apache.sshd.common.config.keys.KeyUtils;
import org.apache.sshd.common.keyprovider.KeyPairProvider;
import org.apache.sshd.server.SshServer;
import org.apache.sshd.server.shell.ProcessShellCommandFactory;
import org.apache.sshd.sftp.server.SftpSubsystemFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SshConnectorTest {

    private static final Duration BOUND = Duration.ofSeconds(20);

    @TempDir
    Path temp;

    private final SshServer sshd = SshServer.setUpDefaultServer();
    private final SshConnector ssh = new SshConnector();

    @BeforeEach
    void start() throws IOException, GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(256);
        sshd.setHost("127.0.0.1");
        sshd.setPort(0);
        sshd.setKeyPairProvider(KeyPairProvider.wrap(generator.generateKeyPair()));
        sshd.setPasswordAuthenticator((user, password, _) -> password.equals("right"));
        sshd.setCommandFactory(ProcessShellCommandFactory.INSTANCE);
        sshd.setSubsystemFactories(List.of(new SftpSubsystemFactory()));
        sshd.start();
    }

    @AfterEach
    void stop() throws IOException {
        ssh.close();
        sshd.stop(true);
    }

    private SshTarget server() {
        return new SshTarget("127.0.0.1", sshd.getPort(), "anna");
    }

    private static String code(Throwable thrown) {
        return ((ProblemException) thrown).problem().code();
    }

    @Test
    void theHostKeyIsShownWithoutLoggingIn() {
        assertThat(ssh.hostKey(server()).type()).isEqualTo("ecdsa");
        assertThat(ssh.hostKey(server()).fingerprint()).matches("SHA256:[A-Za-z0-9+/]{43}");
    }

    @Test
    void theKeyThatIsShownIsNamedAndAnyOfTheServersKeysAdmitsIt() throws GeneralSecurityException {
        List<KeyPair> keys = List.of(
                KeyUtils.generateKeyPair(KeyPairProvider.ECDSA_SHA2_NISTP256, 256),
                KeyUtils.generateKeyPair(KeyPairProvider.SSH_RSA, 2048),
                KeyUtils.generateKeyPair(KeyPairProvider.SSH_ED25519, 256));
        sshd.setKeyPairProvider(KeyPairProvider.wrap(keys));

        assertThat(ssh.hostKey(server()))
                .isEqualTo(new SshHostKey(
                        "ed25519", KeyUtils.getFingerPrint(keys.getLast().getPublic())));
        for (KeyPair key : keys) {
            try (SshSession session = ssh.login(
                    server(), KeyUtils.getFingerPrint(key.getPublic()), new SshCredentials.Password("right"))) {
                assertThat(session.run("true", "", BOUND).exit()).isZero();
            }
        }
    }

    @Test
    void aLoginRunsCommandsAndSendsFiles() throws IOException {
        Path file = Files.writeString(temp.resolve("file"), "content".repeat(100_000));
        Path target = temp.resolve("target");
        try (SshSession session =
                ssh.login(server(), ssh.hostKey(server()).fingerprint(), new SshCredentials.Password("right"))) {
            assertThat(session.run("cat", "said", BOUND).output()).isEqualTo("said");
            assertThat(session.run("false", "", BOUND).exit()).isEqualTo(1);
            session.send(file, target.toString(), _ -> {});
        }
        assertThat(target).hasSameBinaryContentAs(file);
    }

    @Test
    void anotherHostKeyIsRefusedBeforeThePasswordIsSent() {
        String other = "SHA256:" + "A".repeat(43);
        assertThatThrownBy(() -> ssh.login(server(), other, new SshCredentials.Password("right")))
                .satisfies(e -> assertThat(code(e)).isEqualTo("host_key_changed"));
    }

    @Test
    void aWrongPasswordIsRefusedWithoutShowingIt() {
        String key = ssh.hostKey(server()).fingerprint();
        assertThatThrownBy(() -> ssh.login(server(), key, new SshCredentials.Password("secret-wrong")))
                .satisfies(e -> assertThat(code(e)).isEqualTo("ssh_login_refused"))
                .hasMessageNotContaining("secret-wrong");
    }

    @Test
    void aPortWithoutSshIsUnreachable() throws IOException {
        int port;
        try (ServerSocket socket = new ServerSocket(0)) {
            port = socket.getLocalPort();
        }
        SshTarget nobody = new SshTarget("127.0.0.1", port, "anna");
        assertThatThrownBy(() -> ssh.hostKey(nobody))
                .satisfies(e -> assertThat(code(e)).isEqualTo("ssh_unreachable"));
    }

    @Test
    void aKeyThatCannotBeReadIsRefusedBeforeConnecting() {
        for (String bad : List.of("", "nonsense", "-----BEGIN OPENSSH PRIVATE KEY-----\nx\n")) {
            assertThatThrownBy(() -> SshAuthentication.read(bad))
                    .isInstanceOf(ProblemException.class)
                    .extracting(e -> ((ProblemException) e).problem())
                    .isInstanceOf(Problem.Malformed.class);
        }
    }

    @Test
    void anExpiredPasswordIsNamedWithItsRemedy() throws IOException {
        Path refusal = Files.writeString(
                temp.resolve("refusal"), "echo 'Password change required but no TTY available.' >&2; exit 1");
        sshd.setCommandFactory(
                (channel, _) -> ProcessShellCommandFactory.INSTANCE.createCommand(channel, "sh " + refusal));
        var password = new SshCredentials.Password("right");

        try (SshSession session = ssh.login(server(), ssh.hostKey(server()).fingerprint(), password)) {
            assertThatThrownBy(() -> RootShell.find(session, server(), password))
                    .hasMessageContainingAll("Password change required", "set a new password");
        }
    }

    @Test
    void commandOutputIsBounded() {
        try (SshSession session =
                ssh.login(server(), ssh.hostKey(server()).fingerprint(), new SshCredentials.Password("right"))) {
            String output = session.run("head -c 5000000 /dev/zero", "", BOUND).output();
            assertThat(output.getBytes(StandardCharsets.UTF_8)).hasSize(64 * 1024);
        }
    }

    @Test
    void quotingSurvivesNestedShells() throws IOException, InterruptedException {
        String hostile = "a'b $(id) \"c\" ; rm";
        String command = "sh -c " + RootShell.quote("printf %s " + RootShell.quote(hostile));
        Process process = new ProcessBuilder("sh", "-c", command).start();
        String printed = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).isZero();
        assertThat(printed).isEqualTo(hostile);
    }
}
