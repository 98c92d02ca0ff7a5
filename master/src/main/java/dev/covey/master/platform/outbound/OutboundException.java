package dev.covey.master.platform.outbound;

import java.io.EOFException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketException;
import java.net.UnknownHostException;
import javax.net.ssl.SSLException;
import org.apache.hc.core5.http.ConnectionClosedException;
import org.apache.hc.core5.http.NoHttpResponseException;

/**
 * The failure of an outgoing connection or request. Its message is a clause for users, such as "its name does not
 * resolve". It quotes neither the URL, which may hold a credential, nor anything that the server has sent.
 */
public final class OutboundException extends IOException {

    private static final long serialVersionUID = 1;

    private final boolean brokenConnection;

    /** Takes the reason as a clause that names no URL. */
    public OutboundException(String clause) {
        this(clause, false);
    }

    private OutboundException(String clause, boolean brokenConnection) {
        super(clause);
        this.brokenConnection = brokenConnection;
    }

    /** Returns whether the server was reached and then hung up, so that another attempt may succeed. */
    boolean isBrokenConnection() {
        return brokenConnection;
    }

    /** Describes the failure of a socket or a library. */
    public static OutboundException of(IOException failure) {
        return switch (failure) {
            case OutboundException described -> described;
            case UnknownHostException _ -> new OutboundException("its name does not resolve");
            case InterruptedIOException _ -> new OutboundException("it has not answered in time");
            case SSLException tls
            when tls.getCause() instanceof SocketException || tls.getCause() instanceof EOFException -> broken();
            case SSLException _ -> new OutboundException("TLS failed; it needs a trusted certificate for its name");
            case ConnectException _, NoRouteToHostException _ -> new OutboundException("the connection failed");
            case SocketException _, NoHttpResponseException _, ConnectionClosedException _ -> broken();
            default -> new OutboundException("the connection broke, or its answer is not valid");
        };
    }

    private static OutboundException broken() {
        return new OutboundException("the connection broke", true);
    }
}
