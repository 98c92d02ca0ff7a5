package dev.covey.node.process;

import dev.covey.store.EtcdStore;

/** The component that a database member runs, whether it is a master or a witness. */
interface MemberComponent extends AutoCloseable {

    /** The replicated store. */
    EtcdStore store();

    @Override
    void close();
}
