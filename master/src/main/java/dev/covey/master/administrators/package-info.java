/** Administrator accounts, console sessions, API tokens and the audit log. */
@NullMarked
package dev.covey.master.administrators;

import org.jspecify.annotations.NullMarked;
