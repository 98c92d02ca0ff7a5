/** The commands for the cluster's stable address, certificates, firewall and notifications. */
@NullMarked
package dev.covey.cli.command.cluster.settings;

import org.jspecify.annotations.NullMarked;
