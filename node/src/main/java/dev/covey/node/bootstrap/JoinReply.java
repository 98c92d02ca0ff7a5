package dev.covey.node.bootstrap;

import java.util.List;
import java.util.Optional;

/**
 * A master's response to an accepted join; binary fields are base64.
 *
 * @param chain the node's certificates, DER, leaf first
 * @param authorities DER
 * @param masters the signed list of masters, as agents keep it
 * @param purposes what the node may be given, such as {@code vpn}
 * @param sealedKeys the masters' keys, encrypted for the joiner; for masters only
 */
record JoinReply(
        String clusterId,
        String clusterName,
        String nodeId,
        String name,
        List<String> chain,
        List<String> authorities,
        String masters,
        List<String> purposes,
        Optional<String> sealedKeys) {}
