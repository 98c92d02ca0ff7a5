/** Domains: their API, the rules for sharing ports 80 and 443, and their certificates. */
@NullMarked
package dev.covey.master.elastic.domains;

import org.jspecify.annotations.NullMarked;
