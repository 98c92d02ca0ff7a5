package dev.covey.model.guests;

import dev.covey.model.FieldChecks;

/**
 * Maps a TCP port of a worker to a port of an instance.
 *
 * @param outside the worker's port
 * @param inside the instance's port
 */
public record PublishedPort(int outside, int inside) {
    public PublishedPort {
        FieldChecks.port("ports.outside", outside);
        FieldChecks.port("ports.inside", inside);
    }
}
