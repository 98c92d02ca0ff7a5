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
    /** Seconds, written as a duration such as 90s or 10m. */
    SECONDS,
    /** Minutes, written as a duration. */
    MINUTES,
    /** An instant, written as a date or as a duration from now. */
    DATE,
    /** Text that the command line reads from a file. */
    FILE
}
