package dev.covey.master.platform.api;

import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The views of a kind that one caller sees. Named kinds are ordered by name, and others newest first. */
interface ListSource {

    /** A view, and its name or else its id. */
    record ListItem(String position, Record view) {}

    /** Returns the items after a position, or all. */
    Stream<ListItem> after(Optional<String> position);

    /** Returns the item at a position, if there is one. */
    Stream<ListItem> at(String position);

    /** Returns the part of this list whose views pass a test. */
    default ListSource where(Predicate<ListItem> test) {
        ListSource all = this;
        return new ListSource() {
            @Override
            public Stream<ListItem> after(Optional<String> position) {
                return all.after(position).filter(test);
            }

            @Override
            public Stream<ListItem> at(String position) {
                return all.at(position).filter(test);
            }
        };
    }
}
