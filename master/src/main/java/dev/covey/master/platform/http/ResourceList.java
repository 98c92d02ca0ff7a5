package dev.covey.master.platform.http;

import com.fasterxml.jackson.annotation.JsonProperty;
import java.util.List;
import java.util.Optional;

/**
 * One page of a list in the API.
 *
 * @param next Pass it as the parameter continue to get the next page. Absent on the last page.
 * @param incomplete True if the page leaves out an item whose stored row is unreadable.
 */
public record ResourceList<T>(
        List<T> items,
        @JsonProperty("continue") @OmittedIfEmpty Optional<String> next,
        long revision,
        @OmittedIfEmpty Optional<Boolean> incomplete) {

    /** Creates a list that has only one page. */
    public ResourceList(List<T> items, long revision) {
        this(items, Optional.empty(), revision, Optional.empty());
    }
}
