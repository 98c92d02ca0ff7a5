/**
 * Stores replicated configuration files with their history and rules, and serves them to administrators and nodes. All
 * access decisions and checks happen here, on the active master. The nodes' copies, hooks and mounts are in
 * {@code agent.cluster.files}.
 */
@NullMarked
package dev.covey.master.cluster.files;

import org.jspecify.annotations.NullMarked;
