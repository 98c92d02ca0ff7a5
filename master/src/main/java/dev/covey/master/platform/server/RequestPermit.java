package dev.covey.master.platform.server;

/** Reports a request's progress to the listener's limits and deadlines. Confined to the handler's thread. */
interface RequestPermit {

    /** For the Unix socket, which only its owner can reach. */
    RequestPermit UNLIMITED = new RequestPermit() {};

    /** The request has presented valid credentials. */
    default void authenticated() {}

    /** The handler begins to wait for the body. */
    default void bodyStarted() {}

    /** The handler waits for the body no longer. */
    default void bodyEnded() {}

    /** The response is sent or has failed. */
    default void release() {}
}
