package dev.covey.agent.vpn.driver;

import dev.covey.model.cluster.nodes.HostAlert;
import dev.covey.wire.v1.ConnectionReport;
import dev.covey.wire.v1.Item;
import dev.covey.wire.v1.ItemStatus;
import dev.covey.wire.v1.SearchConnections;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Controls a VPN core for the agent: its process, inbounds, users and counters. Every call is idempotent. Another
 * thread may call {@link #read} and {@link #isQuiet} at any time; the other methods are for one thread at a time.
 */
public interface VpnDriver {

    /** The user number of probes. The core answers this user itself, and readings leave it out. */
    long PROBE_USER = 0;

    /** The core answers every user's request for this name itself, with HTTP 403 (RFC 6761 reserves the name). */
    String PROBE_HOST = "probe.invalid";

    /**
     * The user number of the previous hop of a chain. Readings leave it out, because the entry has counted its bytes.
     */
    long HOP_USER = -1;

    /**
     * The actual state of an open inbound.
     *
     * @param fingerprint see {@link InboundConfig#fingerprint}
     * @param users credentials by user number
     */
    record Served(String fingerprint, Map<Long, String> users) {}

    /** Returns why the core does not support this inbound; empty if it does. */
    Optional<String> unsupportedReason(InboundConfig inbound);

    /** Returns whether a previous driver may have left a core running that must be adopted. */
    default boolean mayHaveOrphanedCore() {
        return false;
    }

    /**
     * Starts the core unless it is running or backing off after a failure.
     *
     * @return id of the running core, new for each start
     * @throws DriverException if no core is running; the message says why and what to do
     */
    String ensureRunning() throws DriverException;

    /** Takes a changed assignment of any kind; empty if it was removed. It is in force after {@link #ensureRunning}. */
    default void assign(String key, Optional<Item> item) {}

    /** Returns the open inbounds by id. */
    Map<String, Served> served() throws DriverException;

    /** Sets where the users of each inbound may connect. Call it with all inbounds, before opening them. */
    default void route(Collection<InboundConfig> inbounds) throws DriverException {}

    /** Opens or replaces an inbound. Existing connections stay open, except those of XHTTP and gRPC. */
    void open(InboundConfig inbound, Map<Long, String> users) throws DriverException;

    /** Closes an inbound and its connections. */
    void close(String inbound) throws DriverException;

    /** Adds users to an inbound, replacing credentials that have changed. */
    void addUsers(String inbound, Map<Long, String> users) throws DriverException;

    /** Removes users from an inbound and closes their connections to it. */
    void removeUsers(String inbound, Collection<Long> users) throws DriverException;

    /** Reads all counters without resetting them; empty if no core runs. */
    Optional<TrafficReading> read();

    /** Returns whether no user has been connected since the last reading, so that no user's counter can have grown. */
    default boolean isQuiet() {
        return false;
    }

    /** Searches the connection log. Any thread may call it; it blocks. */
    default ConnectionReport searchLog(SearchConnections search) throws IOException {
        return ConnectionReport.getDefaultInstance();
    }

    /** Returns the limiter that the driver obeys; empty if it cannot see users' addresses. Any thread may call this. */
    default Optional<AddressLimiter> addressLimiter() {
        return Optional.empty();
    }

    /** Returns the health of the assigned exits, by the keys of their assignments. */
    default Map<String, ItemStatus> exits() {
        return Map.of();
    }

    /** Returns warnings for the node's administrator. */
    List<String> warnings();

    /** Returns recent incidents; the masters write an event for each. */
    default List<HostAlert> alerts() {
        return List.of();
    }

    /** Registers a listener that runs when the core dies or there is a new warning. */
    void onChange(Runnable wake);

    /**
     * Stops this driver.
     *
     * @param mode whether the core stops too
     */
    void stop(StopMode mode);

    /** Whether the core stops together with its driver. */
    enum StopMode {
        /** The core stops. */
        ENDS,
        /** The core keeps running until the next driver adopts it. */
        GOES_ON
    }
}
