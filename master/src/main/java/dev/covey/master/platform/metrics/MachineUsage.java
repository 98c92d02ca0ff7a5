package dev.covey.master.platform.metrics;

/**
 * What a node measures on its machine. The active master and the node itself export it under the same names.
 *
 * @param cpu share of all cores, 0-1
 */
public record MachineUsage(double cpu, long memoryUsedBytes, long memoryBytes, long diskUsedBytes, long diskBytes) {
    /** Returns the usage in a sample. */
    public static MachineUsage of(NodeMetrics sample) {
        return new MachineUsage(
                sample.cpu(),
                sample.memoryUsedBytes(),
                sample.memoryTotalBytes(),
                sample.diskUsedBytes(),
                sample.diskTotalBytes());
    }

    /** Adds it to a page, for the node with this name. */
    public void addTo(MetricsPage page, String name) {
        String[] node = {"node", name};
        page.add("covey_node_cpu_usage_ratio", "Share of the machine's cores in use.", cpu, node);
        page.add("covey_node_memory_used_bytes", "Memory in use on the machine.", memoryUsedBytes, node);
        page.add("covey_node_memory_size_bytes", "Memory of the machine.", memoryBytes, node);
        page.add("covey_node_disk_used_bytes", "Space in use on the disk of the data directory.", diskUsedBytes, node);
        page.add("covey_node_disk_size_bytes", "Size of the disk of the data directory.", diskBytes, node);
    }
}
