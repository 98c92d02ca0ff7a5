package dev.covey.model;

/** A validated network address: a host name or IP address, and a port. */
public record HostPort(String host, int port) {

    public HostPort {
        FieldChecks.host("host", host);
        FieldChecks.port("port", port);
    }

    /** Reads {@code HOST}, {@code HOST:PORT} or {@code [IPV6]:PORT}. */
    public static HostPort parse(String field, String text, int defaultPort) {
        String expected = "HOST or HOST:PORT";
        FieldChecks.text(field, text, 1, 260);
        boolean bracketed = text.startsWith("[");
        int end = bracketed ? text.indexOf(']') : text.indexOf(':');
        boolean plain = end < 0 || (!bracketed && text.indexOf(':', end + 1) >= 0);
        if (plain) {
            FieldChecks.that(!bracketed, field, expected, text);
            return new HostPort(text, defaultPort);
        }
        String host = bracketed ? text.substring(1, end) : text.substring(0, end);
        String rest = text.substring(bracketed ? end + 1 : end);
        if (rest.isEmpty()) {
            return new HostPort(host, defaultPort);
        }
        FieldChecks.that(rest.matches(":[0-9]{1,5}"), field, expected, text);
        return new HostPort(host, Integer.parseInt(rest.substring(1)));
    }

    @Override
    public String toString() {
        return (host.indexOf(':') >= 0 ? "[" + host + "]" : host) + ":" + port;
    }
}
