/**
 * Controls what the cluster exposes over HTTPS, and to which clients. This covers the gate in front of a master's
 * console and API, the port that serves only subscriptions, and the related assignments of workers. Profiles themselves
 * come from {@code vpn.subscription}.
 */
@NullMarked
package dev.covey.master.cluster.exposure;

import org.jspecify.annotations.NullMarked;
