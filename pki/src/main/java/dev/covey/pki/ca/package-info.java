/**
 * The cluster's certificate authority, which verifies signing requests and issues certificates. Callers pass in the
 * time, so all dates are based on cluster time.
 */
@NullMarked
package dev.covey.pki.ca;

import org.jspecify.annotations.NullMarked;
