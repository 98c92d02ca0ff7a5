package dev.covey.model.guests.storage;

import dev.covey.model.FieldChecks;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The name of an image in a registry, as {@code docker pull} takes it.
 *
 * @param text gets the tag {@code latest} if it has no tag or digest, because Docker would pull all tags
 */
public record ImageReference(String text) {
    private static final Pattern SYNTAX = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._:/@\\[\\]-]{0,511}");

    public ImageReference {
        String last = text.substring(text.lastIndexOf('/') + 1);
        String tagged = last.contains(":") || last.contains("@") ? text : text + ":latest";
        FieldChecks.that(
                SYNTAX.matcher(tagged).matches(), "reference", "an image such as docker.io/library/nginx:stable", text);
        text = tagged;
    }

    /**
     * Returns whether a cluster's image is to be read as a reference. A single word never is, so that a misspelt name
     * cannot deploy a stranger's image.
     */
    public static boolean isMeantBy(String image) {
        return SYNTAX.matcher(image).matches() && (image.contains("/") || image.contains(":"));
    }

    /** Returns the registry's host with its port, as container engines read a reference; empty for their default. */
    public Optional<String> registry() {
        return Optional.of(text.split("/", 2)[0])
                .filter(first -> text.contains("/") && first.matches(".*[.:].*|localhost"));
    }

    /** Returns the reference without its tag and digest. */
    public String repository() {
        return text.replaceFirst("[:@][^/]*$", "");
    }

    /** Returns the digest that fixes the content, such as {@code sha256:…}; empty if there is only a tag. */
    public Optional<String> digest() {
        return text.contains("@") ? Optional.of(text.substring(text.lastIndexOf('@') + 1)) : Optional.empty();
    }
}
