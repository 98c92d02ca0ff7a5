/** Commands that change the cluster's CAs, node keys and public certificates. */
@NullMarked
package dev.covey.master.command.trust;

import org.jspecify.annotations.NullMarked;
