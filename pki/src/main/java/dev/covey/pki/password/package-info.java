/** Generates, validates, hashes and verifies administrators' passwords. */
@NullMarked
package dev.covey.pki.password;

import org.jspecify.annotations.NullMarked;
