package dev.covey.master.elastic.openstack;

/** Derives a valid Heat stack name from a cluster's name. */
final class StackName {

    private static final int LONGEST = 63;
    private static final int TAIL = 8;

    private StackName() {}

    /** Returns the name for a new stack. Renaming the cluster later does not change it. */
    static String of(String cluster, String id) {
        if (cluster.length() <= LONGEST && cluster.matches("[A-Za-z][A-Za-z0-9_.-]*")) {
            return cluster;
        }
        String plain = "covey-" + cluster.replaceAll("[^A-Za-z0-9_.-]+", "-");
        String start = plain.substring(0, Math.min(plain.length(), LONGEST - TAIL - 1));
        return start + "-" + id.substring(Math.max(0, id.length() - TAIL));
    }
}
