/** ACME orders, expiry warnings, and the rotation of node keys and the cluster CA. */
@NullMarked
package dev.covey.master.cluster.certificates;

import org.jspecify.annotations.NullMarked;
