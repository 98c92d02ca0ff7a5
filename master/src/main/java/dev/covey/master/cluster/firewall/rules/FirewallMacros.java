package dev.covey.master.cluster.firewall.rules;

import dev.covey.model.FieldChecks;
import dev.covey.wire.v1.FirewallRule;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The named services that a rule can use instead of a protocol and ports. */
public final class FirewallMacros {
    private static final String TABLE = """
            BGP tcp/179
            Ceph tcp/3300,6789,6800:7300
            DHCPfwd udp/67:68
            DHCPv6 udp/546:547
            DNS udp/53 tcp/53
            Git tcp/9418
            GRE gre
            HTTP tcp/80
            HTTP3 udp/443
            HTTPS tcp/443
            IMAP tcp/143
            IMAPS tcp/993
            IPsec udp/500 esp
            IPsecnat udp/500,4500 esp
            LDAP tcp/389
            LDAPS tcp/636
            Mail tcp/25,465,587
            MDNS udp/5353
            MSSQL tcp/1433
            MySQL tcp/3306
            NFS tcp/2049
            NTP udp/123
            OpenVPN udp/1194
            Ping icmp/8 icmpv6/128
            POP3 tcp/110
            POP3S tcp/995
            PostgreSQL tcp/5432
            RDP tcp/3389
            Redis tcp/6379
            Rsync tcp/873
            SMB tcp/135,139,445 udp/135,137:139,445
            SMTP tcp/25
            SMTPS tcp/465
            SNMP udp/161:162 tcp/161
            Squid tcp/3128
            SSH tcp/22
            Submission tcp/587
            Syslog udp/514 tcp/514
            Trcrt udp/33434:33524 icmp/8 icmpv6/128
            VNC tcp/5900:5999
            Web tcp/80,443
            WireGuard udp/51820
            """;

    private FirewallMacros() {}

    /** Returns each macro's services, such as {@code tcp/80,443}, by case-insensitive name. */
    public static Map<String, List<String>> all() {
        Map<String, List<String>> macros = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        TABLE.lines()
                .map(line -> line.split(" ", 2))
                .forEach(words -> macros.put(words[0], List.of(words[1].split(" "))));
        return macros;
    }

    /** Returns one copy of a rule for each service of a macro. */
    static List<FirewallRule> expand(String macro, FirewallRule rule) {
        List<String> services = all().getOrDefault(macro, List.of());
        FieldChecks.that(!services.isEmpty(), "macro", "one of 'covey firewall macros'", macro);
        return services.stream()
                .map(service -> service.split("/"))
                .map(parts -> rule.toBuilder()
                        .setProtocol(IpProtocols.parse(parts[0]))
                        .addAllPorts(parts.length > 1 ? PortRanges.parse(macro, parts[1]) : List.of())
                        .build())
                .toList();
    }
}
