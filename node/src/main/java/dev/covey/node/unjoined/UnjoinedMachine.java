package dev.covey.node.unjoined;

import dev.covey.model.ProblemException;
import dev.covey.model.net.HostPort;
import dev.covey.node.bootstrap.NodeJoiner;
import dev.covey.node.bootstrap.NodePlan;
import dev.covey.node.directory.DataDirectory;
import dev.covey.pki.join.JoinString;
import dev.covey.runtime.ids.IdGenerator;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.runtime.time.Clock;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Serves the join page on a machine without a cluster until an operator submits a join string. */
public final class UnjoinedMachine {

    private static final Duration POLL_INTERVAL = Duration.ofMillis(200);
    private static final Duration MAX_RESULT_WAIT = Duration.ofSeconds(5);

    /** Closing the port drops what is still being written. */
    private static final Duration LAST_ANSWER = Duration.ofSeconds(1);

    private final DataDirectory directory;
    private final NodePlan plan;
    private final String version;
    private final Consumer<String> output;
    private final Path folder;
    private final Clock clock = Clock.system();

    /**
     * Prepares the page for the plan's HTTPS port.
     *
     * @param output receives the page's address and the code, for the operator
     * @param folder where the code is stored while the page is served
     */
    public UnjoinedMachine(
            DataDirectory directory, NodePlan plan, String version, Consumer<String> output, Path folder) {
        this.directory = directory;
        this.plan = plan;
        this.version = version;
        this.output = output;
        this.folder = folder;
    }

    /** Returns true if the directory holds no node, unfinished join or unrelated files. */
    public static boolean is(DataDirectory directory) {
        if (directory.inUse() || directory.unfinished()) {
            return false;
        }
        try {
            directory.checkEmpty();
            return true;
        } catch (ProblemException e) {
            return false;
        }
    }

    /** Returns true once the machine has joined, and false when the latch opens before that. */
    public boolean awaitJoinedOr(CountDownLatch end) {
        MachineCode code = new MachineCode(IdGenerator.secure()::secret, clock);
        try (TaskRunner tasks = new TaskRunner("unjoined");
                CodeFile file = CodeFile.write(folder, directory, code)) {
            try (JoinPageServer port = new JoinPageServer(plan, clock, tasks)) {
                JoinPageAttempt attempt = new JoinPageAttempt((string, notes) -> join(string, notes, port), tasks);
                port.open(new JoinPageHandler(code, attempt, machine()));
                output.accept(welcome(code, port, file));
                return wait(attempt, port, end);
            }
        }
    }

    private void join(JoinString string, Consumer<String> notes, JoinPageServer port) {
        new NodeJoiner(clock, version, notes, port).join(string, directory, plan);
    }

    private JoinPageHandler.Machine machine() {
        Stream<String> addresses = Stream.concat(
                plan.links().stream().flatMap(link -> link.hosts().stream()), Stream.of(plan.publicAddress()));
        Set<String> names = Set.copyOf(Stream.of("localhost", plan.name(), plan.publicAddress())
                .map(name -> name.toLowerCase(Locale.ROOT))
                .toList());
        return new JoinPageHandler.Machine(plan.name(), addresses.distinct().toList(), names);
    }

    private String welcome(MachineCode code, JoinPageServer port, CodeFile file) {
        HostPort here = new HostPort(plan.publicAddress(), plan.ports().https());
        String kept = file.file().map(" The code is also in %s."::formatted).orElse("");
        return """
        This machine belongs to no cluster. To join one, open

          https://%s/#%s

        whose certificate has the SHA-256 fingerprint
        %s
        and enter a join string. Keep this URL secret: it gives control of this machine.%s
        Without a browser: 'covey join STRING'.\
        """.formatted(here, code.text(), port.fingerprint(), kept);
    }

    private boolean wait(JoinPageAttempt attempt, JoinPageServer port, CountDownLatch end) {
        while (!opens(attempt.joined(), POLL_INTERVAL)) {
            if (end.getCount() == 0) {
                return false;
            }
            port.checkPortNotLost();
        }
        // The page polls every second; the timeout covers a closed browser.
        if (opens(attempt.resultFetched(), MAX_RESULT_WAIT)) {
            TaskRunner.pause(LAST_ANSWER);
        }
        return true;
    }

    private static boolean opens(CountDownLatch latch, Duration longest) {
        try {
            return latch.await(longest.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
