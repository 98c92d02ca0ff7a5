package dev.covey.dist.node;

import dev.covey.store.EtcdStore;

/** What a member of the group runs: a witness its copy of the database, a master much more. */
interface MemberPart extends AutoCloseable {

    /** The replicated store. */
    EtcdStore store();

    @Override
    void close();
}
