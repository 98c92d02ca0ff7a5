/**
 * The server to which agents connect on a master. It authenticates nodes and limits the number of connections and the
 * size of messages. A {@link dev.covey.wire.server.AgentStreamAcceptor} handles the messages.
 */
@NullMarked
package dev.covey.wire.server;

import org.jspecify.annotations.NullMarked;
