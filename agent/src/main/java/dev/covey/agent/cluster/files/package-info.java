/**
 * A node's side of the replicated configuration files: its copy on disk, the commands that it runs after changes, and
 * the socket that serves mounts. The FUSE file system itself is a separate program, built from {@code go/fs} (decision
 * 31).
 */
@NullMarked
package dev.covey.agent.cluster.files;

import org.jspecify.annotations.NullMarked;
