package dev.covey.model.net;

import dev.covey.model.FieldChecks;

/** A validated network address: a host name or IP address, and a port. */
public record HostPort(String host, int port) {

    private static final String SYNTAX = "HOST or HOST:PORT";

    public HostPort {
        FieldChecks.host("host", host);
        FieldChecks.port("port", port);
    }

    /** Reads {@code HOST}, {@code HOST:PORT} or {@code [IPV6]:PORT}. */
    public static HostPort parse(String field, String text, int defaultPort) {
        FieldChecks.text(field, text, 1, 260);
        boolean bracketed = text.startsWith("[");
        int end = bracketed ? text.indexOf(']') : text.indexOf(':');
        boolean plain = end < 0 || (!bracketed && text.indexOf(':', end + 1) >= 0);
        if (plain) {
            FieldChecks.that(!bracketed, field, SYNTAX, text);
            return checked(field, text, defaultPort);
        }
        String host = bracketed ? text.substring(1, end) : text.substring(0, end);
        String rest = text.substring(bracketed ? end + 1 : end);
        if (rest.isEmpty()) {
            return checked(field, host, defaultPort);
        }
        FieldChecks.that(rest.matches(":[0-9]{1,5}"), field, SYNTAX, text);
        return checked(field, host, Integer.parseInt(rest.substring(1)));
    }

    /** Refuses under the caller's field name; the constructor knows only "host" and "port". */
    private static HostPort checked(String field, String host, int port) {
        FieldChecks.host(field, host);
        FieldChecks.require(port >= 1 && port <= 65535, field, "must have a port from 1 to 65535.");
        return new HostPort(host, port);
    }

    @Override
    public String toString() {
        return (host.indexOf(':') >= 0 ? "[" + host + "]" : host) + ":" + port;
    }
}
