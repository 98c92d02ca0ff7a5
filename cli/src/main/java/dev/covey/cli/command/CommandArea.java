package dev.covey.cli.command;

import java.time.InstantSource;

/**
 * The commands of the cluster core or of one product. The examples in their help are the lines of the resource
 * {@code examples.txt} in the package of the implementing class.
 */
public interface CommandArea {

    /** Registers the area's commands. It must not create them, because a run needs only one of them. */
    void addTo(CommandRegistry registry, InstantSource clock);
}
