package dev.covey.master.platform.server;

import org.eclipse.jetty.http2.HTTP2Connection;
import org.eclipse.jetty.http2.HTTP2Session;
import org.eclipse.jetty.http2.api.Session;
import org.eclipse.jetty.http2.frames.DataFrame;
import org.eclipse.jetty.http2.frames.Frame;
import org.eclipse.jetty.http2.frames.HeadersFrame;
import org.eclipse.jetty.http2.server.HTTP2ServerConnectionFactory;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.Connector;
import org.eclipse.jetty.server.HttpConfiguration;

/**
 * HTTP/2 with a limit on the frames that Jetty keeps for open streams. Flow control counts only their payload, but a
 * frame of one byte can hold a whole network buffer. Jetty itself limits the other frames: it allows 128 resets, pings,
 * settings and empty frames a second, in all.
 */
final class LimitedHttp2 extends HTTP2ServerConnectionFactory {

    /** A client may send this much before a handler reads it. */
    private static final int RECEIVE_WINDOW_BYTES = 256 << 10;

    LimitedHttp2(HttpConfiguration configuration, int streams) {
        super(configuration);
        setMaxConcurrentStreams(streams);
        setInitialSessionRecvWindow(RECEIVE_WINDOW_BYTES);
        setInitialStreamRecvWindow(RECEIVE_WINDOW_BYTES);
        setConnectProtocolEnabled(false);
    }

    @Override
    public Connection newConnection(Connector connector, EndPoint endPoint) {
        var connection = (HTTP2Connection) super.newConnection(connector, endPoint);
        ClientConnection client = LimitedConnector.clientOf(endPoint).orElseThrow();
        connection.getSession().addEventListener(new FrameCounter(client));
        return connection;
    }

    private record FrameCounter(ClientConnection client) implements HTTP2Session.FrameListener {
        @Override
        public void onIncomingFrame(Session session, Frame frame) {
            if (frame instanceof DataFrame data) {
                count(session, data.getStreamId());
            } else if (frame instanceof HeadersFrame headers) {
                count(session, headers.getStreamId());
                var fields = headers.getMetaData().getHttpFields();
                if (fields != null && fields.size() > HttpLimits.MAX_HEADER_FIELDS) {
                    client.evictIfAnonymous();
                }
            }
        }

        private void count(Session session, int stream) {
            client.holdFrameUntil(() -> session.getStream(stream) == null);
        }
    }
}
