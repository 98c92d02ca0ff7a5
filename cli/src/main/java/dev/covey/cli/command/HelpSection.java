package dev.covey.cli.command;

/** The sections of {@code covey --help}, in their order. */
public enum HelpSection {
    CLUSTER("Cluster and nodes"),
    VPN("VPN"),
    APPLICATIONS("Applications"),
    INSTANCES("Instances"),
    ADMINISTRATION("Administration"),
    MACHINE("This machine");

    private final String heading;

    HelpSection(String heading) {
        this.heading = heading;
    }

    /** Returns the line above the section's commands, without its colon. */
    public String heading() {
        return heading;
    }
}
