/**
 * Brings existing disks and virtual machines into the cluster (decision 129). QEMU's tools read a disk where it is, on
 * this machine or over SSH, and the command line uploads its raw data.
 */
@NullMarked
package dev.covey.cli.disks;

import org.jspecify.annotations.NullMarked;
