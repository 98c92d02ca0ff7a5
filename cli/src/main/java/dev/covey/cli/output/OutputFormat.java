package dev.covey.cli.output;

/** The values of the {@code -o} option. */
public enum OutputFormat {
    TABLE,
    JSON,
    YAML
}
