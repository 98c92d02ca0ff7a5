/**
 * Keeps a node running after the operator logs out: as a systemd unit if available, otherwise under a small supervisor
 * script.
 */
@NullMarked
package dev.covey.node.service;

import org.jspecify.annotations.NullMarked;
