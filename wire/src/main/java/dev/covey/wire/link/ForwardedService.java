package dev.covey.wire.link;

import java.util.Arrays;
import java.util.Optional;

/** The services of another node to which connections can be forwarded over its network links. */
public enum ForwardedService {
    /** A master's agent port. */
    AGENTS(1),
    /** The Raft port. */
    GROUP(2),
    /** A master's API. */
    API(3);

    private final int number;

    ForwardedService(int number) {
        this.number = number;
    }

    /** Returns the number that identifies the service in a segment. */
    int number() {
        return number;
    }

    /** Returns the service with a number; empty if this version does not know it. */
    static Optional<ForwardedService> of(int number) {
        return Arrays.stream(values())
                .filter(service -> service.number == number)
                .findFirst();
    }
}
