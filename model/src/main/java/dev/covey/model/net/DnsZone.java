package dev.covey.model.net;

import dev.covey.model.FieldChecks;

/**
 * A DNS zone that every master serves from the cluster's database.
 *
 * @param name fully qualified, lowercase, without the trailing dot
 * @param port UDP and TCP port on each master's network links
 */
public record DnsZone(String name, int port) {

    public DnsZone {
        DnsName.check("name", name);
        FieldChecks.port("port", port);
    }

    /** Returns the name that resolves to the active master. */
    public String active() {
        return "active." + name;
    }
}
