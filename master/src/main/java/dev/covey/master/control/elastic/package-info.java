/**
 * Reconciles elastic clusters: scales and replaces their instances and places their load balancers.
 */
@NullMarked
package dev.covey.master.control.elastic;

import org.jspecify.annotations.NullMarked;
