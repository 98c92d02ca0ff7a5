/**
 * Typed access to the resources in the store, which itself holds only rows of bytes.
 *
 * <p>{@link dev.covey.runtime.resource.Resources} decodes rows into records.
 * {@link dev.covey.runtime.resource.TransactionBuilder} turns record changes into row changes with preconditions, such
 * as an unchanged row or an unused name.
 */
@NullMarked
package dev.covey.runtime.resource;

import org.jspecify.annotations.NullMarked;
