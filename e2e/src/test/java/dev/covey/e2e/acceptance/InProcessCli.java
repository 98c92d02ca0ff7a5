package dev.covey.e2e.acceptance;

import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import dev.covey.cli.CliFactory;
import dev.covey.cli.client.ApiClient;
import dev.covey.cli.client.ApiTarget;
import dev.covey.cli.client.LoginContexts;
import dev.covey.e2e.lab.LabHost;
import dev.covey.node.directory.DataDirectory;
import dev.covey.node.fixtures.ShellRunner;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.regex.Pattern;

/**
 * Runs the command line in the test's JVM, through the Unix socket of a host's master, at a tenth of the cost of a
 * process. {@code DocumentedCommandsTest} runs the same commands as processes.
 */
public final class InProcessCli {

    /** Commands that only call the API, with no file name and nothing for a shell to expand. */
    private static final Pattern API_ONLY = Pattern.compile("(status|nodes?(?! top| block| unblock)|"
            + "masters?|links|events|join-info|operation|user|route|inbound|volume|pool|token|cert|flavor|image|network|cluster|quorum"
            + " show|config results|firewall (confirm|test|rules|log)|instance(?! exec|"
            + " logs))( (?!-- )[\\w.:,=-]+)*");

    private InProcessCli() {}

    /** Whether the command does here what it would do as a process on the host. */
    static boolean canRun(LabHost host, String arguments) {
        return API_ONLY.matcher(arguments).matches() && isListening(host);
    }

    /** Whether the host's API socket accepts connections. */
    public static boolean isListening(LabHost host) {
        Path socket = new DataDirectory(data(host)).apiSocket();
        try (SocketChannel _ = SocketChannel.open(UnixDomainSocketAddress.of(socket))) {
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    static ShellRunner.Result run(LabHost host, Duration bound, String arguments) {
        String[] words = (arguments + " --data-dir=" + data(host)).split(" ");
        StringWriter output = new StringWriter();
        PrintWriter writer = new PrintWriter(output, true);
        var line = CliFactory.commandLine("test", CliFactory.commands(InstantSource.system(), words), words);
        line.setOut(writer).setErr(writer);
        int exit = assertTimeoutPreemptively(bound, () -> line.execute(words), () -> arguments + "\n" + output);
        return new ShellRunner.Result(exit, output.toString());
    }

    /** An API client with the rights of root on the host. */
    public static ApiClient client(LabHost host) {
        LoginContexts contexts = new LoginContexts(host.path("/root/.config/covey"));
        return new ApiClient(ApiTarget.find(new ApiTarget.Overrides(null, null, data(host)), contexts));
    }

    private static Path data(LabHost host) {
        return host.path("/var/lib/covey");
    }
}
