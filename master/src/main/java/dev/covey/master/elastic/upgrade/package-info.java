/**
 * Converts the stored data of release 0.1.0, once. It is in this product because the conversion spans the feature
 * level, volumes and projects. Reading old forms of single rows is left to the records themselves.
 */
@NullMarked
package dev.covey.master.elastic.upgrade;

import org.jspecify.annotations.NullMarked;
