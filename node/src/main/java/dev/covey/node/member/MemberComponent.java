package dev.covey.node.member;

import dev.covey.store.EtcdStore;
import java.util.List;

/** The component that a database member runs, whether it is a master or a witness. */
public interface MemberComponent extends AutoCloseable {

    /** The replicated store. */
    EtcdStore store();

    /** Says what an operator must fix. */
    default List<String> warnings() {
        return List.of();
    }

    @Override
    void close();
}
