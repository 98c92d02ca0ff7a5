/** Join strings, and the checks by which a joining machine and a master authenticate each other. */
@NullMarked
package dev.covey.pki.join;

import org.jspecify.annotations.NullMarked;
