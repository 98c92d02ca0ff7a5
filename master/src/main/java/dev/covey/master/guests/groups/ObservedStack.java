package dev.covey.master.guests.groups;

import dev.covey.model.StoredAt;
import dev.covey.runtime.store.RowMutation;
import dev.covey.runtime.store.StoreRow;
import dev.covey.runtime.store.StoreView;
import java.util.Map;
import java.util.Optional;

/**
 * The last observed state of an elastic cluster's Heat stack, in the row {@code o/stack/ID}.
 *
 * @param stack its id in the cloud; empty while there is none
 * @param why the reason in one sentence, unless the stack is in its desired state
 * @param balancer its load balancer's id; empty while there is none
 * @param address where its load balancer is reached; empty while it is not known
 * @param domain the DNS name of that address; empty for none
 * @param bastion the bastion's public address; empty for none
 * @param servers the stack's servers, by instance id
 */
@StoredAt(ObservedStack.PREFIX)
public record ObservedStack(
        String stack,
        ObservedStack.State state,
        String why,
        String balancer,
        String address,
        String domain,
        String bastion,
        Map<String, Server> servers) {

    /** The prefix of all these rows. */
    public static final String PREFIX = "o/stack/";

    /** The state before the first observation. */
    public static final ObservedStack NONE =
            new ObservedStack("", ObservedStack.State.COMING, "", "", "", "", "", Map.of());

    /** The provisioning state of a stack. */
    public enum State {
        /** A change is in progress. */
        COMING,
        /** The stack matches its template. */
        SETTLED,
        /** The cloud refused something; it is tried again. */
        FAILED
    }

    /**
     * A server of a stack.
     *
     * @param why one sentence if it failed
     * @param address within its network; empty while it is not known
     * @param answers whether the load balancer finds it healthy
     */
    public record Server(Server.State state, String why, String address, boolean answers) {
        /** The lifecycle state of a server. */
        public enum State {
            PREPARING,
            RUNNING,
            FAILED
        }
    }

    /** Copies the servers. */
    public ObservedStack {
        servers = Map.copyOf(servers);
    }

    /** Returns a copy marked as failed that keeps the last observation. */
    public ObservedStack failed(String reason) {
        return new ObservedStack(
                stack, ObservedStack.State.FAILED, reason, balancer, address, domain, bastion, servers);
    }

    /** The key of a cluster's row. */
    public static String row(String cluster) {
        return PREFIX + cluster;
    }

    /** Returns the last observation of a cluster's stack. */
    public static Optional<ObservedStack> of(StoreView view, String cluster) {
        return view.get(row(cluster)).map(ObservedStack::read);
    }

    private static ObservedStack read(StoreRow row) {
        return row.decode(ObservedStack.class);
    }

    /** The change that writes it. */
    public RowMutation.Put put(String cluster) {
        return new RowMutation.Put(row(cluster), this);
    }
}
