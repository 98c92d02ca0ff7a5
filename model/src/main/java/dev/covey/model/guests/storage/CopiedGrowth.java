package dev.covey.model.guests.storage;

/**
 * What a backup, an archive or a clone keeps of a volume's {@link VolumeGrowth}.
 *
 * @param usedBytes what the volume held, which a growing copy needs room for
 */
public record CopiedGrowth(VolumeGrowth growth, long usedBytes) {}
