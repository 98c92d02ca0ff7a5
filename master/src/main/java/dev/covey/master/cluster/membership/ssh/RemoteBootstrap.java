package dev.covey.master.cluster.membership.ssh;

import dev.covey.model.DisplayNames;
import dev.covey.model.json.Json;
import java.time.Duration;

/**
 * Creates a new cluster on a server, and adds it to this console as a linked cluster. Afterwards, the new cluster does
 * not depend on this cluster.
 *
 * @param host the address that users and this console connect to
 * @param name the name of the new cluster, and of the token that this console has there
 * @param console the name of the cluster that this console belongs to
 */
record RemoteBootstrap(
        String host,
        String name,
        String zone,
        String console,
        RemoteBootstrapJob.ClusterLinker linker,
        InstallProgressListener progress)
        implements PostInstallAction {

    private static final String PASSWORD_FILE = "/var/lib/covey/admin-password";
    private static final Duration SHORT = Duration.ofSeconds(60);
    private static final Duration LONG = Duration.ofMinutes(5);

    /**
     * Checks nothing: the new cluster connects to no other node, and adding it as a linked cluster tests its
     * reachability.
     */
    @Override
    public void check(RootShell root) {}

    @Override
    public String execute(RootShell root) {
        progress.started(InstallStage.CREATE);
        String place = zone.isEmpty() ? "" : " --zone=" + RootShell.quote(zone);
        root.runChecked(
                "create the cluster",
                InstallSteps.PROGRAM
                        + " create --service --public-address "
                        + RootShell.quote(host)
                        + place
                        + " -- "
                        + RootShell.quote(name),
                "",
                LONG);
        progress.ended(
                InstallStage.CREATE,
                "until the first login, the password of its 'admin' is also on the server, in " + PASSWORD_FILE);
        return link(root);
    }

    private String link(RootShell root) {
        progress.started(InstallStage.LINK);
        String token = RootShell.last(root.runChecked(
                "create a token for this console",
                InstallSteps.PROGRAM + " token create --role admin -- " + RootShell.quote(tokenName()),
                "",
                SHORT));
        String shown = root.runChecked("read its CA digest", InstallSteps.PROGRAM + " cluster show -o json", "", SHORT);
        String caDigest = Json.readTree(Json.utf8(shown)).path("caDigest").asString("");
        String password = RootShell.last(root.runChecked("read its password", "cat " + PASSWORD_FILE, "", SHORT));
        String id = linker.link(name, host, caDigest, token, password);
        progress.ended(InstallStage.LINK, "it is shown here as '" + name + "'");
        return id;
    }

    private String tokenName() {
        return DisplayNames.prefix("console " + console, DisplayNames.MAX_LENGTH);
    }

    /** Shows only the name and host. */
    @Override
    public String toString() {
        return "Birth[" + name + " at " + host + "]";
    }
}
