package dev.covey.model;

/** How people read and write a value that the API holds in a base unit. */
public enum ValueFormat {
    /** As the API has it. */
    PLAIN,
    /** Bytes, in powers of 1000. */
    TRAFFIC,
    /** Bytes of memory or disk, in powers of 1024. */
    CAPACITY,
    /** Thousandths of a processor core, written as cores. */
    CORES,
    /** An instant, written as a date or as a duration from now. */
    DATE,
    /** Text that the command line reads from a file. */
    FILE
}
