/** Join strings, and the admission of the machines that present them. */
@NullMarked
package dev.covey.master.cluster.membership.join;

import org.jspecify.annotations.NullMarked;
