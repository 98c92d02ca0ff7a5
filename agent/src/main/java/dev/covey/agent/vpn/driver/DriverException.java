package dev.covey.agent.vpn.driver;

import java.io.Serial;

/** Thrown when a VPN driver operation fails. The message is shown to users and contains no secrets. */
public final class DriverException extends Exception {

    @Serial
    private static final long serialVersionUID = 1;

    /** Creates an exception with a message for users. */
    public DriverException(String message) {
        super(message);
    }

    /** Creates an exception with a message for users and a cause. */
    public DriverException(String message, Throwable cause) {
        super(message, cause);
    }
}
