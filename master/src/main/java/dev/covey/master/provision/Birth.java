package dev.covey.master.provision;

import dev.covey.model.json.Json;
import java.time.Duration;

/**
 * Creates a new cluster on a server and links it to this one. It needs nothing of this one then.
 *
 * @param host what users and this console dial
 * @param name of the cluster, and of the token that this console has there
 * @param console the name of the cluster that this console belongs to
 */
record Birth(
        String host,
        String name,
        String zone,
        String console,
        BirthJob.Linkage linkage,
        Progress progress)
        implements Purpose {

    private static final Duration SHORT = Duration.ofSeconds(60);
    private static final Duration LONG = Duration.ofMinutes(5);
    private static final int LONGEST_NAME = 63;

    /** Checks nothing: the new cluster dials no one, and linking tests its reachability. */
    @Override
    public void check(Root root) {}

    @Override
    public String fulfil(Root root) {
        progress.started(Stage.CREATE);
        String place = zone.isEmpty() ? "" : " --zone " + Root.quote(zone);
        root.must(
                "create the cluster",
                Installation.PROGRAM
                        + " create --service --public-address "
                        + Root.quote(host)
                        + place
                        + " -- "
                        + Root.quote(name),
                "",
                LONG);
        progress.ended(
                Stage.CREATE,
                "the password of its 'admin' is on the server, in /var/lib/covey/admin-password");
        return link(root);
    }

    private String link(Root root) {
        progress.started(Stage.LINK);
        String token =
                Root.last(
                        root.must(
                                "create a token for this console",
                                Installation.PROGRAM
                                        + " token create --role admin -- "
                                        + Root.quote(tokenName()),
                                "",
                                SHORT));
        String shown =
                root.must(
                        "read its CA digest",
                        Installation.PROGRAM + " cluster show -o json",
                        "",
                        SHORT);
        String caDigest = Json.readTree(Json.utf8(shown)).path("caDigest").asString("");
        String id = linkage.link(name, host, caDigest, token);
        progress.ended(Stage.LINK, "it is shown here as '" + name + "'");
        return id;
    }

    private String tokenName() {
        String whole = "console " + console;
        return whole.substring(0, Math.min(whole.length(), LONGEST_NAME)).strip();
    }

    /** Shows only the name and host. */
    @Override
    public String toString() {
        return "Birth[" + name + " at " + host + "]";
    }
}
