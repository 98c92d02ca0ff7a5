/**
 * What the cluster shows to whom over HTTPS: the gate in front of a master's console and API, the port that serves only
 * subscriptions, and what workers are assigned of both. Profiles themselves come from {@code vpn.subscription}.
 */
@NullMarked
package dev.covey.master.cluster.exposure;

import org.jspecify.annotations.NullMarked;
