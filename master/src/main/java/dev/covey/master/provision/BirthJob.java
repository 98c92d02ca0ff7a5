package dev.covey.master.provision;

import dev.covey.master.control.operations.Job;
import dev.covey.master.control.operations.JobContext;
import dev.covey.model.Resource;
import dev.covey.model.Type;
import java.util.List;
import java.util.Map;

/** Carries out operations that found a new cluster on a server over SSH and link it here. */
public final class BirthJob implements Job {

    /** The type of these operations. */
    public static final String TYPE = "cluster-connect";

    private final Installer installer;
    private final Linkage linkage;

    /** Shows a new cluster in this console. Safe for use by many threads; blocks. */
    public interface Linkage {

        /**
         * Links it and returns its id.
         *
         * @param caDigest SHA-256 of its authority, hex
         * @param token in plain text
         */
        String link(String name, String host, String caDigest, String token);
    }

    /** A job that installs and links by these. */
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

    /** Not: the credentials were in the memory of the master that is gone. */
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
