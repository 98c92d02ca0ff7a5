/**
 * Connects the module {@code importer} to the program: as {@code covey import}, and as the process that runs the
 * console's uploads.
 */
@NullMarked
package dev.covey.node.imports;

import org.jspecify.annotations.NullMarked;
