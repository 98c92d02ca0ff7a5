package dev.covey.master.openstack;

/** The services of a cloud that are asked here. */
enum Component {
    HEAT("orchestration", ""),
    NOVA("compute", ""),
    GLANCE("image", "v2"),
    NEUTRON("network", "v2.0"),
    OCTAVIA("load-balancer", "v2"),
    GNOCCHI("metric", "v1");

    private final String type;
    private final String version;

    Component(String type, String version) {
        this.type = type;
        this.version = version;
    }

    /** What the catalogue calls it. */
    String type() {
        return type;
    }

    /** What follows its address where the catalogue leaves it out; empty where it never does. */
    String version() {
        return version;
    }

    @Override
    public String toString() {
        return name().charAt(0) + name().substring(1).toLowerCase(java.util.Locale.ROOT);
    }
}
