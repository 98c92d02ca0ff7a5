package dev.covey.master.cluster.notifications;

import dev.covey.model.FieldChecks;
import dev.covey.model.StoredAt;
import dev.covey.model.net.HostPort;
import dev.covey.runtime.store.StoreView;
import java.util.Optional;

/**
 * The syslog server that receives the audit log, in the row {@code a/syslog}.
 *
 * @param tls false for plain TCP
 */
@StoredAt(SyslogTarget.ROW)
record SyslogTarget(HostPort server, boolean tls) {

    static final String ROW = "a/syslog";

    private static final String TLS = "tls://";
    private static final String TCP = "tcp://";

    static SyslogTarget parse(String url) {
        boolean tls = url.startsWith(TLS);
        FieldChecks.require(
                tls || url.startsWith(TCP),
                "url",
                "must be tls://HOST[:PORT] or tcp://HOST[:PORT]. UDP would lose entries.");
        return new SyslogTarget(HostPort.parse("url", url.substring(TLS.length()), tls ? 6514 : 514), tls);
    }

    static Optional<SyslogTarget> of(StoreView view) {
        return view.get(ROW).map(row -> row.decode(SyslogTarget.class));
    }

    String url() {
        return (tls ? TLS : TCP) + server;
    }
}
