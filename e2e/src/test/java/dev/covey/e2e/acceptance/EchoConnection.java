package dev.covey.e2e.acceptance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.covey.e2e.lab.LabHost;
import dev.covey.e2e.lab.RunningProcess;
import java.time.Duration;

/** A running {@link EchoClient}. */
public record EchoConnection(RunningProcess client) implements AutoCloseable {

    /**
     * Connects from a host, and waits for the first answers.
     *
     * @param wrapper a command prefix, such as one that enters a container's network
     */
    public static EchoConnection open(TestMachines machines, LabHost host, String wrapper, String address) {
        EchoConnection connection = new EchoConnection(machines.startClass(host, wrapper, EchoClient.class, address));
        connection.awaitAnswers();
        return connection;
    }

    /** Waits for further answers; fails if the connection has broken. */
    public void awaitAnswers() {
        long before = last(1);
        await("the guest answers")
                .atMost(Duration.ofMinutes(2))
                .failFast(() -> assertThat(client.alive()).as(client::output).isTrue())
                .until(() -> last(1) > before);
    }

    long answers() {
        return last(1);
    }

    long longestWaitMillis() {
        return last(3);
    }

    private long last(int word) {
        return client.output()
                .lines()
                .filter(line -> line.matches("answers [0-9]+ longest [0-9]+"))
                .reduce((_, later) -> later)
                .map(line -> Long.parseLong(line.split(" ")[word]))
                .orElse(0L);
    }

    @Override
    public void close() {
        client.close();
    }
}
