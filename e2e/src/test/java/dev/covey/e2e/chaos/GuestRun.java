package dev.covey.e2e.chaos;

/**
 * One life of a guest that appends lines to a file and syncs each. Times are seconds since the start of the run.
 *
 * @param node where it ran last
 * @param foundLines how many lines the file had when it started
 * @param foundUpTo when the last of those was written
 * @param syncedLines how many lines the file had at its last sync
 * @param syncedUpTo when the last of those was written
 */
record GuestRun(String node, double started, long foundLines, double foundUpTo, long syncedLines, double syncedUpTo) {}
