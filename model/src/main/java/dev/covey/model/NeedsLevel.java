package dev.covey.model;

import java.util.Optional;

/** A stored record whose values, rather than its fields, may be too new for a release; see {@link SinceLevel}. */
public interface NeedsLevel {

    /** Returns what it has that needs feature level 2, in words that follow "Using"; empty for nothing. */
    Optional<String> valueOfLevel2();
}
