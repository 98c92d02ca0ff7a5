/**
 * Renders resources as API JSON: metadata and spec at the top level, status nested, references with
 * id and name. Fields are listed explicitly, so a new field cannot leak a secret.
 */
@NullMarked
package dev.covey.master.api.shape;

import org.jspecify.annotations.NullMarked;
