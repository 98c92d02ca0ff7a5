package dev.covey.model.elastic;

import dev.covey.model.FieldChecks;
import dev.covey.model.ResourceSpec;
import dev.covey.model.SealedSecret;

/**
 * An OpenStack project in which elastic clusters can run.
 *
 * @param authUrl the Keystone URL, such as {@code https://cloud.example.org:5000/v3}
 * @param region empty if there is only one
 * @param account the identity that Covey logs in with
 * @param secret the password or application credential secret, sealed for the cloud's row
 * @param authorities trusted CA certificates in PEM; empty for the JDK's trust store
 * @param network name or id of the default network for servers
 * @param publicNetwork the network that provides public addresses; empty for none
 * @param dnsZone the zone for cluster names, such as {@code example.org}; empty for none
 */
public record CloudSpec(
        String authUrl,
        String region,
        Account account,
        SealedSecret secret,
        String authorities,
        String network,
        String publicNetwork,
        String dnsZone)
        implements ResourceSpec {

    private static final int MAX_LENGTH = 255;
    private static final int MAX_PEM = 64 * 1024;

    /**
     * The OpenStack identity that Covey logs in with.
     *
     * @param user user name, or the id of an application credential
     * @param domain domain of the user and the project; empty for an application credential
     * @param project project name; empty for an application credential
     */
    public record Account(String user, String domain, String project) {
        public Account {
            FieldChecks.text("user", user, 1, MAX_LENGTH);
            FieldChecks.text("domain", domain, 0, MAX_LENGTH);
            FieldChecks.text("project", project, 0, MAX_LENGTH);
            FieldChecks.require(
                    domain.isEmpty() == project.isEmpty(),
                    "project",
                    "and its domain must be given together. An application credential needs neither.");
        }
    }

    public CloudSpec {
        FieldChecks.text("authUrl", authUrl, 8, MAX_LENGTH);
        FieldChecks.that(
                authUrl.matches("https?://[A-Za-z0-9.:\\[\\]-]+(/[A-Za-z0-9./_-]*)?"),
                "authUrl",
                "a URL such as https://cloud.example.org:5000/v3",
                authUrl);
        FieldChecks.text("region", region, 0, MAX_LENGTH);
        FieldChecks.require(authorities.length() <= MAX_PEM, "caCertificate", "must be at most 64 KiB.");
        FieldChecks.text("network", network, 1, MAX_LENGTH);
        FieldChecks.text("publicNetwork", publicNetwork, 0, MAX_LENGTH);
        FieldChecks.text("dnsZone", dnsZone, 0, MAX_LENGTH);
    }
}
