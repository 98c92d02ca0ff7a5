package dev.covey.cli.output;

/** The values of the {@code -o} option. */
public enum Format {
    TABLE,
    JSON,
    YAML
}
