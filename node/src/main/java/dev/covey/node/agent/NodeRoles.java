package dev.covey.node.agent;

import dev.covey.agent.platform.session.RoleAssignmentListener;
import dev.covey.model.cluster.nodes.HostAlert;
import dev.covey.store.EtcdStore;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** What the agent needs from the part of a node that starts and stops its master. Thread-safe. */
public interface NodeRoles {
    /** Records the role that the active master assigned; see {@link RoleAssignmentListener}. */
    void onRoleAssigned(boolean master, boolean member);

    /** Returns true if this node should be a master, and has no keys or others than the active master. */
    boolean needsMasterKeys();

    /** Sets the listener for warnings, such as why this node cannot become a master. */
    void onWarnings(Consumer<List<String>> listener);

    /** Sets the listener for the alerts of this node's database. */
    void onAlerts(Consumer<List<HostAlert>> listener);

    /** Returns the database, if this node holds it. */
    Optional<EtcdStore> store();
}
