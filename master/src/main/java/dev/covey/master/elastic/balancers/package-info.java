/** Load balancers: which workers run them, which sites they serve, their floating addresses and their assignments. */
@NullMarked
package dev.covey.master.elastic.balancers;

import org.jspecify.annotations.NullMarked;
