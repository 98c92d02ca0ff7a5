package dev.covey.model;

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
        Sealed secret,
        String authorities,
        String network,
        String publicNetwork,
        String dnsZone)
        implements Spec {

    private static final int LONGEST = 255;
    private static final int LONGEST_PEM = 64 * 1024;

    /**
     * The OpenStack identity that Covey logs in with.
     *
     * @param user user name, or the id of an application credential
     * @param domain domain of the user and the project; empty for an application credential
     * @param project project name; empty for an application credential
     */
    public record Account(String user, String domain, String project) {
        public Account {
            Check.text("user", user, 1, LONGEST);
            Check.text("domain", domain, 0, LONGEST);
            Check.text("project", project, 0, LONGEST);
            Check.that(
                    domain.isEmpty() == project.isEmpty(),
                    "project",
                    "a project with its domain, or neither for an application credential",
                    project);
        }
    }

    public CloudSpec {
        Check.text("authUrl", authUrl, 8, LONGEST);
        Check.that(
                authUrl.matches("https?://[A-Za-z0-9.:\\[\\]-]+(/[A-Za-z0-9./_-]*)?"),
                "authUrl",
                "a URL such as https://cloud.example.org:5000/v3",
                authUrl);
        Check.text("region", region, 0, LONGEST);
        Check.that(authorities.length() <= LONGEST_PEM, "caCertificate", "at most 64 KiB", "more");
        Check.text("network", network, 1, LONGEST);
        Check.text("publicNetwork", publicNetwork, 0, LONGEST);
        Check.text("dnsZone", dnsZone, 0, LONGEST);
    }
}
