/**
 * What all commands share: the global options, confirmations, waiting, completion, and the commands that are derived
 * from a kind.
 *
 * <p>The hand-written commands are in one package for each area, and depend in one direction: this package, then
 * {@code cluster}, then {@code vpn} and {@code guests}, then {@code elastic}. Each has a {@code CommandArea} that lists
 * its commands.
 */
@NullMarked
package dev.covey.cli.command;

import org.jspecify.annotations.NullMarked;
