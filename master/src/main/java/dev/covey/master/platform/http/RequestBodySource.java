package dev.covey.master.platform.http;

import java.io.InputStream;

/** The body of a request, read at most once. */
@FunctionalInterface
public interface RequestBodySource {

    /** No body. */
    RequestBodySource NONE = InputStream::nullInputStream;

    /** The bytes as they arrive; the connection bounds how many and how long. */
    InputStream stream();
}
