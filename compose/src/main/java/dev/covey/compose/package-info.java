/**
 * Translates files of the Compose specification into the definition of a project (decision 125). Start with
 * {@link dev.covey.compose.ComposeProject}. The package opens no file itself, and knows nothing of the cluster.
 */
@NullMarked
package dev.covey.compose;

import org.jspecify.annotations.NullMarked;
