package dev.covey.agent.guests.instances;

import dev.covey.agent.platform.desired.DesiredState;
import dev.covey.runtime.task.StepLoop;
import dev.covey.wire.v1.Content;
import dev.covey.wire.v1.InstanceItem;
import dev.covey.wire.v1.Item;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives the engine the images of the containers that would fail over to this worker, or that a deploy will start here.
 * One thread steps it.
 */
public final class StandbyImages implements StepLoop.Step {

    private static final String PREFIX = "standby/";
    private static final Logger LOG = LoggerFactory.getLogger(StandbyImages.class);
    private static final Duration DOWNLOADING = Duration.ofSeconds(1);
    private static final Duration RETRY_INTERVAL = Duration.ofMinutes(1);

    /** Somebody may prune the engine's images. */
    private static final Duration RECHECK_INTERVAL = Duration.ofMinutes(10);

    private final DesiredState desired;
    private final InstanceEngine engine;
    private final ImageFetcher files;

    /** When each image that is not being downloaded is looked at again, by its digest. */
    private final Map<String, Long> due = new HashMap<>();

    /** Takes a fetcher that nothing else uses. */
    public StandbyImages(DesiredState desired, InstanceEngine engine, ImageFetcher files) {
        this.desired = desired;
        this.engine = engine;
        this.files = files;
    }

    /** Returns the images by their digests, each as an instance that has no other setting. */
    static Map<String, InstanceItem> wanted(DesiredState desired) {
        return desired.withPrefix(PREFIX).items().values().stream()
                .map(Item::getStandbyImage)
                .collect(Collectors.toMap(
                        InstanceItem::getImage,
                        image -> image.toBuilder().setId("standby").build(),
                        (first, _) -> first,
                        TreeMap::new));
    }

    @Override
    public Duration step(long now) {
        Map<String, InstanceItem> wanted = wanted(desired);
        due.keySet().retainAll(wanted.keySet());
        List<InstanceItem> downloading = new ArrayList<>();
        for (InstanceItem image : wanted.values()) {
            if (now - due.getOrDefault(image.getImage(), now) >= 0) {
                load(image)
                        .ifPresentOrElse(
                                later -> due.put(image.getImage(), now + later.toNanos()),
                                () -> downloading.add(image));
            }
        }
        files.keepOnly(downloading.stream()
                .flatMap(image -> Stream.concat(
                        Stream.of(image.getImage()),
                        image.getLayersList().stream().map(Content::getDigest)))
                .collect(Collectors.toSet()));
        return downloading.isEmpty() ? RETRY_INTERVAL : DOWNLOADING;
    }

    /** Returns when to look at the image again; empty while it is being downloaded. */
    private Optional<Duration> load(InstanceItem image) {
        try {
            return !engine.needsImage(image) || engine.loadImage(image, files)
                    ? Optional.of(RECHECK_INTERVAL)
                    : Optional.empty();
        } catch (InstanceException e) {
            LOG.warn("cannot get image {} ready: {}", image.getImage(), e.getMessage());
            return Optional.of(RETRY_INTERVAL);
        }
    }
}
