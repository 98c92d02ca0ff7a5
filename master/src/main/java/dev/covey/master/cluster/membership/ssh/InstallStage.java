package dev.covey.master.cluster.membership.ssh;

import java.util.List;
import java.util.stream.Stream;

/** The stages of provisioning a server over SSH, in order. */
public enum InstallStage {
    CONNECT("Connect"),
    CHECK("Check"),
    UPLOAD("Upload"),
    INSTALL("Install"),
    JOIN("Join"),
    VERIFY("Verify"),
    CREATE("Create"),
    LINK("Link");

    private static final List<InstallStage> FIRST = List.of(CONNECT, CHECK, UPLOAD, INSTALL);

    private final String title;

    InstallStage(String title) {
        this.title = title;
    }

    /** The titles for a server that joins this cluster. */
    static List<String> forJoin() {
        return titles(JOIN, VERIFY);
    }

    /** The titles for a server that becomes a cluster of its own. */
    static List<String> forBootstrap() {
        return titles(CREATE, LINK);
    }

    private static List<String> titles(InstallStage... last) {
        return Stream.concat(FIRST.stream(), Stream.of(last))
                .map(InstallStage::title)
                .toList();
    }

    /** Returns the title shown to users. */
    public String title() {
        return title;
    }
}
