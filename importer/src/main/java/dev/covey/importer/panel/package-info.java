/**
 * Turns the tables and files of Marzban, PasarGuard, Remnawave and 3x-ui into one description,
 * {@link dev.covey.importer.panel.PanelData}. Knows nothing of the cluster.
 */
@NullMarked
package dev.covey.importer.panel;

import org.jspecify.annotations.NullMarked;
