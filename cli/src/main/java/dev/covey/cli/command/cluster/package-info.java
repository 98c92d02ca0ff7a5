/**
 * The commands of the cluster core: status, nodes, masters, joining, operations, upgrades, {@code apply} and
 * {@code export}. {@code RootCommand} has the top-level commands. Nothing here depends on the commands of the VPN,
 * guests or elastic clusters.
 */
@NullMarked
package dev.covey.cli.command.cluster;

import org.jspecify.annotations.NullMarked;
