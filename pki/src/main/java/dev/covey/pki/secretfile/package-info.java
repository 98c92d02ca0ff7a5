/** Atomic, durable, owner-only files for secrets and other data that must never be read half-written. */
@NullMarked
package dev.covey.pki.secretfile;

import org.jspecify.annotations.NullMarked;
