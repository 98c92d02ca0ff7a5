/**
 * Split tunnelling: the lists of destinations, their downloads, and which rules hold for a server. Apps enforce the
 * rules; {@code subscription.format} writes them into profiles.
 */
@NullMarked
package dev.covey.master.vpn.split;

import org.jspecify.annotations.NullMarked;
