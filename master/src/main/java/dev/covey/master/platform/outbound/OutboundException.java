package dev.covey.master.platform.outbound;

import java.io.EOFException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.ConnectException;
import java.net.NoRouteToHostException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.net.http.HttpTimeoutException;
import javax.net.ssl.SSLException;
import org.apache.hc.client5.http.ConnectTimeoutException;
import org.apache.hc.core5.http.ConnectionClosedException;
import org.apache.hc.core5.http.NoHttpResponseException;

/**
 * The failure of an outgoing connection or request. Its message is a clause for users, such as "its name does not
 * resolve". It quotes neither the URL, which may hold a credential, nor anything that the server has sent.
 */
public final class OutboundException extends IOException {

    private static final long serialVersionUID = 1;
    private static final String LATE = "it has not answered in time";

    private final int worthAttempts;

    /** Takes the reason as a clause that names no URL. */
    public OutboundException(String clause) {
        this(clause, 1);
    }

    private OutboundException(String clause, int worthAttempts) {
        super(clause);
        this.worthAttempts = worthAttempts;
    }

    /** Returns how often a request is sent that fails in this way. Silence costs much time, and a hang-up little. */
    int worthAttempts() {
        return worthAttempts;
    }

    /** Describes the failure of a socket or a library. */
    public static OutboundException of(IOException failure) {
        return switch (failure) {
            case OutboundException described -> described;
            case UnknownHostException _ -> new OutboundException("its name does not resolve");
            case ConnectTimeoutException _ -> new OutboundException(LATE);
            case SocketTimeoutException _, HttpTimeoutException _ -> new OutboundException(LATE, 2);
            case InterruptedIOException _ -> new OutboundException(LATE);
            case SSLException tls
            when tls.getCause() instanceof SocketException || tls.getCause() instanceof EOFException -> broken();
            case SSLException _ -> new OutboundException("TLS failed; it needs a trusted certificate for its name");
            case ConnectException _, NoRouteToHostException _ -> new OutboundException("the connection failed");
            case SocketException _, EOFException _, NoHttpResponseException _, ConnectionClosedException _ -> broken();
            // Java's own client wraps the cause.
            case IOException wrapper when wrapper.getCause() instanceof IOException cause -> of(cause);
            default -> new OutboundException("the connection broke, or its answer is not valid");
        };
    }

    private static OutboundException broken() {
        return new OutboundException("the connection broke", OutboundRetries.ATTEMPTS);
    }
}
