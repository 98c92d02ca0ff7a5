package dev.covey.master.guests.images;

import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.Optional;

/**
 * The address of an image on a web server. Its query may be a credential, as in a presigned URL, so no message and no
 * stored parameter contains more than {@link #toString}.
 */
record ImageUrl(URI uri) {

    private static final int MAX_LENGTH = 4096;
    private static final int MAX_SHOWN_LENGTH = 512;

    /** Returns the address, or empty unless it is a plain http or https URL without a login. */
    private static Optional<ImageUrl> of(String text) {
        try {
            URI uri = new URI(text);
            boolean usable = text.length() <= MAX_LENGTH
                    && text.matches("(?i)https?://\\p{Graph}+")
                    && uri.getHost() != null
                    && uri.getPort() <= 65_535
                    && uri.getRawUserInfo() == null;
            return usable ? Optional.of(new ImageUrl(uri)) : Optional.empty();
        } catch (URISyntaxException e) {
            return Optional.empty();
        }
    }

    /** Like {@link #of}, for what a user has entered; the refusal does not repeat it. */
    static ImageUrl parse(String text) {
        return of(text).filter(url -> url.toString().length() <= MAX_SHOWN_LENGTH)
                .orElseThrow(() -> new ProblemException(new Problem.Invalid(
                        "url",
                        "must be an http or https URL without a user name or password, at most %d characters before its query."
                                .formatted(MAX_SHOWN_LENGTH))));
    }

    boolean hasQuery() {
        return uri.getRawQuery() != null;
    }

    /** Returns the address without its query. */
    @Override
    public String toString() {
        return uri.getScheme() + "://" + uri.getRawAuthority() + uri.getRawPath();
    }
}
