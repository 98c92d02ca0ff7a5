/**
 * The domain model shared by all modules: resources as immutable records, and the errors reported to clients.
 *
 * <p>A {@link dev.covey.model.Resource} consists of {@link dev.covey.model.ResourceMeta} (identity), a
 * {@link dev.covey.model.ResourceSpec} (desired state) and a {@link dev.covey.model.ResourceStatus} (observed state,
 * written by exactly one controller). Records validate their own fields in their constructors; relations between
 * resources are validated on write. This package uses no clock, I/O or JSON; for JSON see {@code dev.covey.model.json}.
 */
@NullMarked
package dev.covey.model;

import org.jspecify.annotations.NullMarked;
