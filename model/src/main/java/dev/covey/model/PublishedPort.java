package dev.covey.model;

/**
 * Maps a TCP port of a worker to a port of an instance.
 *
 * @param outside the worker's port
 * @param inside the instance's port
 */
public record PublishedPort(int outside, int inside) {
    public PublishedPort {
        Check.port("ports.outside", outside);
        Check.port("ports.inside", inside);
    }
}
