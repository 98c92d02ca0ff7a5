/** The commands for backups of the cluster's database, and the options that backups of instances share with them. */
@NullMarked
package dev.covey.cli.command.cluster.backups;

import org.jspecify.annotations.NullMarked;
