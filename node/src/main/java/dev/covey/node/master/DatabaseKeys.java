package dev.covey.node.master;

import dev.covey.master.cluster.certificates.DatabaseKeyRotation;
import dev.covey.node.context.NodeKeyStore;
import dev.covey.pki.seal.SealKeys;
import dev.covey.store.EtcdStore;
import java.util.function.UnaryOperator;

/** Connects the rotation of the database's key to a master's key files and its database. */
record DatabaseKeys(NodeKeyStore keyStore, EtcdStore store) implements DatabaseKeyRotation.Keys {

    @Override
    public void change(UnaryOperator<SealKeys> change) {
        keyStore.changeSealKeys(change);
    }

    @Override
    public boolean areHeldBy(String node) {
        return store.hasSameKeys(node);
    }

    @Override
    public long reencrypt() {
        return store.reencrypt();
    }
}
