package dev.covey.master.platform.outbound;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.UnknownHostException;
import javax.net.ssl.SSLException;

/**
 * The failure of an outgoing connection or request. Its message is a clause for users, such as "its name does not
 * resolve". It quotes neither the URL, which may hold a credential, nor anything that the server has sent.
 */
public final class OutboundException extends IOException {

    private static final long serialVersionUID = 1;

    /** Takes the reason as a clause that names no URL. */
    public OutboundException(String clause) {
        super(clause);
    }

    /** Describes the failure of a socket or a library. */
    public static OutboundException of(IOException failure) {
        return switch (failure) {
            case OutboundException described -> described;
            case UnknownHostException _ -> new OutboundException("its name does not resolve");
            case InterruptedIOException _ -> new OutboundException("it has not answered in time");
            case SSLException _ -> new OutboundException("TLS failed; it needs a trusted certificate for its name");
            case ConnectException _, NoRouteToHostException _ -> new OutboundException("the connection failed");
            default -> new OutboundException("the connection broke, or its answer is not valid");
        };
    }
}
