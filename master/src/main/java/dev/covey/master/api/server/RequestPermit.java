package dev.covey.master.api.server;

/** Tells a listener's limits how far one request has come. For the thread that handles it. */
interface RequestPermit {

    /** For the Unix socket, which no stranger can reach. */
    RequestPermit UNLIMITED = new RequestPermit() {};

    /** The request has shown valid credentials. */
    default void authenticated() {}

    /** The handler begins to wait for the body. */
    default void bodyStarted() {}

    /** The handler waits for the body no longer. */
    default void bodyEnded() {}

    /** The response is sent or has failed. */
    default void release() {}
}
