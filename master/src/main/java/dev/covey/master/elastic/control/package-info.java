/** The controller of elastic clusters: scaling, roll-outs, roll-backs, draining and rebalancing. */
@NullMarked
package dev.covey.master.elastic.control;

import org.jspecify.annotations.NullMarked;
