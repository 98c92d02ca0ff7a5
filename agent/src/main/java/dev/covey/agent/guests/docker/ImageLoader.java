package dev.covey.agent.guests.docker;

import dev.covey.agent.guests.instances.ImageFetcher;
import dev.covey.agent.guests.instances.InstanceException;
import dev.covey.model.guests.archive.ImageArchive;
import dev.covey.wire.v1.Content;
import dev.covey.wire.v1.InstanceItem;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;

/** Imports and deletes the images of one node in its engine. It downloads no layer that the engine has. Thread-safe. */
final class ImageLoader {
    private static final Logger LOG = LoggerFactory.getLogger(ImageLoader.class);

    private final DockerConnection access;
    private final String repository;

    /** The images that the engine has refused without some layers, as Docker's containerd store may. */
    private final Set<String> needAllLayers = ConcurrentHashMap.newKeySet();

    /** A lock for each image, by its digest. Instances that start together often need the same one. */
    private final Map<String, Object> importing = new ConcurrentHashMap<>();

    ImageLoader(DockerConnection access, String repository) {
        this.access = access;
        this.repository = repository;
    }

    /** Returns the name that an image has in the engine. */
    String name(String digest) {
        return repository + ":" + digest;
    }

    /** Imports an image that is one file. */
    void loadFile(String digest, String layout, Path content) throws InstanceException {
        access.call("to import the image", _ -> {
            if (layout.equals("root")) {
                load(new RootArchive(content, digest, name(digest)), digest);
            } else {
                try (ImageArchive archive = new ImageArchive(content)) {
                    load(RootArchive.of(archive, name(digest)), digest);
                }
            }
            return null;
        });
    }

    /** Imports an instance's image. Returns false while some of its files are still being downloaded. */
    boolean load(InstanceItem instance, ImageFetcher files) throws InstanceException {
        if (instance.getLayout().equals("layers")) {
            return loadLayers(instance, files);
        }
        Optional<Path> content = files.get(instance.getImage(), instance.getImageLength());
        if (content.isPresent()) {
            loadFile(instance.getImage(), instance.getLayout(), content.get());
        }
        return content.isPresent();
    }

    private boolean loadLayers(InstanceItem instance, ImageFetcher files) throws InstanceException {
        String image = instance.getImage();
        Optional<Path> file = files.get(image, instance.getImageLength());
        if (file.isEmpty()) {
            return false;
        }
        JsonNode config =
                access.call("to read the image", _ -> ImageArchive.readJson(Files.newInputStream(file.get())));
        List<String> digests =
                access.call("to read the image", _ -> ImageArchive.layerDigests(config, instance.getLayersCount()));
        int present = needAllLayers.contains(image) ? 0 : access.call("to list images", _ -> countPresent(digests));
        List<RootArchive.ImageLayer> layers = new ArrayList<>();
        for (int i = 0; i < digests.size(); i++) {
            Content layer = instance.getLayers(i);
            String digest = digests.get(i);
            if (i < present) {
                layers.add(new RootArchive.ImageLayer(InputStream::nullInputStream, 0, digest));
            } else {
                files.get(layer.getDigest(), layer.getLength())
                        .ifPresent(path -> layers.add(new RootArchive.ImageLayer(
                                () -> Files.newInputStream(path), layer.getLength(), digest)));
            }
        }
        var archive = new RootArchive(layers, name(image), config.path("config"));
        return layers.size() == digests.size()
                && access.call("to import the image", _ -> tryLoad(archive, image, present));
    }

    private boolean tryLoad(RootArchive archive, String image, int present) throws IOException {
        try {
            load(archive, image);
        } catch (IOException e) {
            if (present == 0) {
                throw e;
            }
            LOG.info("the engine wants all layers of image {}: {}", image, e.getMessage());
            needAllLayers.add(image);
            return false;
        }
        LOG.info(
                "imported image {}; the engine had {} of its {} layers",
                image,
                present,
                archive.layers().size());
        needAllLayers.remove(image);
        return true;
    }

    /** An engine stores a layer on top of those below it, so only the lowest layers of two images can be shared. */
    private int countPresent(List<String> digests) throws IOException {
        int most = 0;
        for (String other : access.imageNames().keySet()) {
            if (other.startsWith(name(""))) {
                List<String> layers =
                        ImageArchive.hexadecimal(access.inspectImage(other).at("/RootFS/Layers"));
                int firstDifference = Arrays.mismatch(digests.toArray(), layers.toArray());
                most = Math.max(most, firstDifference < 0 ? digests.size() : firstDifference);
            }
        }
        return most;
    }

    private void load(RootArchive image, String digest) throws IOException {
        synchronized (importing.computeIfAbsent(digest, _ -> new Object())) {
            if (access.imageId(name(digest)).isEmpty()) {
                access.load(image, repository, digest);
            }
        }
    }

    /** Deletes this node's other images, except those that are in use. */
    void keepOnly(Set<String> digests) throws InstanceException {
        importing.keySet().retainAll(digests);
        access.call("to delete images", _ -> {
            for (String tag : access.imageNames().keySet()) {
                if (tag.startsWith(name("")) && !digests.contains(tag.substring(name("").length()))) {
                    remove(tag);
                }
            }
            return null;
        });
    }

    /** Returns whether the engine had the image. */
    boolean removeIfPresent(String image) throws IOException {
        boolean present = access.imageId(image).isPresent();
        if (present) {
            remove(image);
        }
        return present;
    }

    /** Deletes an image unless it is in use. */
    void remove(String image) throws IOException {
        try {
            access.removeImage(image);
        } catch (EngineRequest.Refused e) {
            e.rethrowUnless(409);
            LOG.debug("{} is still in use", image);
        }
    }
}
