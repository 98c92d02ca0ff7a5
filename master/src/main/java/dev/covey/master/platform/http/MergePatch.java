package dev.covey.master.platform.http;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

/** Documents every field of a request record as optional (RFC 7396). */
@Retention(RetentionPolicy.RUNTIME)
public @interface MergePatch {}
