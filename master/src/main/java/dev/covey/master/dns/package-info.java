/**
 * DNS for the cluster. {@link dev.covey.master.dns.DnsPublisher} applies a {@link
 * dev.covey.master.dns.DnsPublishEffect} to an external server through dynamic updates (RFC 2136)
 * signed with TSIG (RFC 8945). {@link dev.covey.master.dns.ZoneServer} serves the cluster's own
 * zone on each master. Only this package uses the DNS library.
 */
@NullMarked
package dev.covey.master.dns;

import org.jspecify.annotations.NullMarked;
