package dev.covey.master.provision;

import dev.covey.master.control.operations.Job;
import dev.covey.master.control.operations.JobContext;
import dev.covey.model.Resource;
import dev.covey.model.Type;
import java.util.List;
import java.util.Map;

/** Bootstraps a new cluster on a server over SSH and links it to this one. */
public final class BirthJob implements Job {

    /** The type of these operations. */
    public static final String TYPE = "cluster-connect";

    private final Installer installer;
    private final Linkage linkage;

    /** Links a new cluster to this one. Blocking; thread-safe. */
    public interface Linkage {

        /**
         * Links the cluster and returns its id.
         *
         * @param caDigest SHA-256 of its CA, hex
         * @param token in plain text
         */
        String link(String name, String host, String caDigest, String token);
    }

    /** Creates the job. */
    public BirthJob(Installer installer, Linkage linkage) {
        this.installer = installer;
        this.linkage = linkage;
    }

    @Override
    public String type() {
        return TYPE;
    }

    @Override
    public List<String> stages() {
        return Stage.ofBirth();
    }

    /** Returns false: the SSH credentials exist only in this master's memory. */
    @Override
    public boolean resumable() {
        return false;
    }

    @Override
    public String run(JobContext context) {
        Map<String, String> given = context.spec().parameters();
        String console =
                context.resources().list(Type.OWN_CLUSTER).stream()
                        .map(Resource::name)
                        .findFirst()
                        .orElseThrow();
        return installer.run(
                context,
                progress ->
                        new Birth(
                                Installer.need(given, Installer.HOST),
                                Installer.need(given, Installer.NAME),
                                given.getOrDefault(Installer.ZONE, ""),
                                console,
                                linkage,
                                progress));
    }
}
