package dev.covey.master.elastic.openstack;

/** The OpenStack services that Covey uses. */
enum OpenStackService {
    HEAT("orchestration", ""),
    NOVA("compute", ""),
    GLANCE("image", "v2"),
    NEUTRON("network", "v2.0"),
    OCTAVIA("load-balancer", "v2"),
    GNOCCHI("metric", "v1");

    private final String type;
    private final String version;

    OpenStackService(String type, String version) {
        this.type = type;
        this.version = version;
    }

    /** Returns the service type in the Keystone catalog. */
    String type() {
        return type;
    }

    /** Returns the API version to append to an unversioned URL; empty if none is needed. */
    String version() {
        return version;
    }

    @Override
    public String toString() {
        return name().charAt(0) + name().substring(1).toLowerCase(java.util.Locale.ROOT);
    }
}
