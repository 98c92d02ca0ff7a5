/**
 * The network between members, on port 8445 with mutual TLS.
 *
 * <p>Every member polls the status of every other one. etcd knows its peers only as Unix sockets; this package carries
 * those connections, and only between members that answer each other's polls. As a result, a dead network link is
 * noticed within two election timeouts, which etcd alone would not achieve. In addition, a copied data directory never
 * reaches Raft.
 */
@NullMarked
package dev.covey.store.peer;

import org.jspecify.annotations.NullMarked;
