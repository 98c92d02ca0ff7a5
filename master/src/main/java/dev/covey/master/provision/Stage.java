package dev.covey.master.provision;

import java.util.List;
import java.util.stream.Stream;

/** The stages of provisioning a server over SSH, in order. */
public enum Stage {
    CONNECT("Connect"),
    CHECK("Check"),
    UPLOAD("Upload"),
    INSTALL("Install"),
    JOIN("Join"),
    VERIFY("Verify"),
    CREATE("Create"),
    LINK("Link");

    private static final List<Stage> FIRST = List.of(CONNECT, CHECK, UPLOAD, INSTALL);

    private final String title;

    Stage(String title) {
        this.title = title;
    }

    /** The titles for a server that joins this cluster. */
    static List<String> ofJoining() {
        return titles(JOIN, VERIFY);
    }

    /** The titles for a server that becomes a cluster of its own. */
    static List<String> ofBirth() {
        return titles(CREATE, LINK);
    }

    private static List<String> titles(Stage... last) {
        return Stream.concat(FIRST.stream(), Stream.of(last)).map(Stage::title).toList();
    }

    /** Returns the title shown to users. */
    public String title() {
        return title;
    }
}
