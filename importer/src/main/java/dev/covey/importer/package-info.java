/**
 * Moves a panel's users, inbounds and subscription URLs into a cluster, as a client of the public API.
 * {@link dev.covey.importer.PanelImport} is the entry point. An import keeps no state but labels on what it creates, so
 * it can be repeated from any machine, also after a failure halfway (decision 74).
 */
@NullMarked
package dev.covey.importer;

import org.jspecify.annotations.NullMarked;
