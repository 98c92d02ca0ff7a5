package dev.covey.agent.guests.qemu;

import dev.covey.runtime.time.Clock;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;

/**
 * Talks to the QEMU guest agent in a virtual machine, if one runs there. The guest controls what it answers and how
 * slowly. Thread-safe.
 */
final class GuestAgent {

    private static final Logger LOG = LoggerFactory.getLogger(GuestAgent.class);
    private static final Duration SYNC_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration FREEZE_TIMEOUT = Duration.ofMinutes(2);
    private static final Duration SHUTDOWN_TIMEOUT = Duration.ofSeconds(1);
    private static final Duration ADDRESS_INTERVAL = Duration.ofSeconds(30);
    private static final Duration FIRST_ADDRESS_INTERVAL = Duration.ofSeconds(2);
    private static final int MAX_ADDRESSES = 8;

    private final QemuMachine machine;
    private final ReentrantLock lock = new ReentrantLock();
    private final AtomicBoolean asking = new AtomicBoolean();
    private volatile boolean needsThaw;
    private volatile List<String> addresses = List.of();
    private volatile Optional<Long> askedAt = Optional.empty();

    GuestAgent(QemuMachine machine) {
        this.machine = machine;
    }

    /** Opens a session; empty if no agent runs in the guest. The caller must not hold the monitor. */
    Optional<QmpSession> open() throws IOException {
        try (QmpSession monitor = machine.monitor()) {
            if (monitor.run("query-chardev")
                    .valueStream()
                    .noneMatch(device -> device.path("label").asString("").equals("agent")
                            && device.path("frontend-open").asBoolean(false))) {
                return Optional.empty();
            }
        }
        lock.lock();
        Runnable release = lock::unlock;
        try {
            QmpSession session = new QmpSession(
                    machine.connect("agent"), SYNC_TIMEOUT, machine.host().tasks(), lock::unlock);
            release = session::close;
            session.synchronize(1 + (machine.host().clock().nanos() & Integer.MAX_VALUE));
            return Optional.of(session);
        } catch (IOException e) {
            release.run();
            throw e;
        }
    }

    /** Runs one command, and returns its result if there is an agent and it succeeds in time. */
    private Optional<JsonNode> tryRun(String command, Duration timeout) {
        try (QmpSession session = open().orElse(null)) {
            if (session == null) {
                return Optional.empty();
            }
            session.timeout(timeout);
            return Optional.of(session.run(command));
        } catch (IOException e) {
            LOG.debug("the guest agent of {} did not carry out {}", machine.id(), command, e);
            return Optional.empty();
        }
    }

    /** Has the guest flush and freeze its file systems. Without an agent, nothing happens. */
    void freeze() {
        needsThaw = false;
        var _ = tryRun("guest-fsfreeze-freeze", FREEZE_TIMEOUT);
    }

    /** Lets the guest write again; harmless if it is not frozen. */
    void thaw() {
        needsThaw = tryRun("guest-fsfreeze-thaw", FREEZE_TIMEOUT).isEmpty();
    }

    /** Has the background thread thaw the guest, until its agent confirms that. */
    void thawSoon() {
        needsThaw = true;
    }

    private void poll() {
        if (needsThaw) {
            thaw();
        }
        tryRun("guest-network-get-interfaces", SYNC_TIMEOUT).ifPresent(interfaces -> addresses = usable(interfaces));
    }

    /** Asks the guest to power off. The agent answers only if it fails. */
    void shutDown() {
        var _ = tryRun("guest-shutdown", SHUTDOWN_TIMEOUT);
    }

    /** Forgets the addresses of the previous boot. */
    void reset() {
        addresses = List.of();
    }

    /** Returns the guest's addresses as last reported, and refreshes them in the background. */
    List<String> addresses() {
        Clock clock = machine.host().clock();
        Duration interval = addresses.isEmpty() || needsThaw ? FIRST_ADDRESS_INTERVAL : ADDRESS_INTERVAL;
        if (askedAt.filter(at -> clock.since(at).compareTo(interval) < 0).isEmpty()
                && asking.compareAndSet(false, true)) {
            askedAt = Optional.of(clock.nanos());
            machine.host().tasks().execute(() -> {
                try {
                    poll();
                } finally {
                    asking.set(false);
                }
            });
        }
        return addresses;
    }

    private static List<String> usable(JsonNode interfaces) {
        return interfaces
                .valueStream()
                .flatMap(each -> each.path("ip-addresses").valueStream())
                .map(each -> each.path("ip-address"))
                .filter(JsonNode::isString)
                .map(JsonNode::stringValue)
                .filter(address -> address.matches("(?!127\\.|169\\.254\\.|fe80:|::1$)[0-9a-f:.]{2,45}"))
                .distinct()
                .limit(MAX_ADDRESSES)
                .toList();
    }
}
