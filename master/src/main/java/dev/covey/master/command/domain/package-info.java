/** Commands for domains, the names under which elastic clusters serve TLS. */
@NullMarked
package dev.covey.master.command.domain;

import org.jspecify.annotations.NullMarked;
