/** Administrator accounts, console sessions, API tokens and the audit log. */
@NullMarked
package dev.covey.master.cluster.administrators;

import org.jspecify.annotations.NullMarked;
