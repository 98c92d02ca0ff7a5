package dev.covey.model;

import java.util.Locale;

/**
 * A kind of resource, such as nodes or users, with its names in store keys and REST paths. The core and each product
 * declare their own kinds as constants, so two kinds are equal only if they are the same object. Immutable.
 */
public sealed interface Kind extends Comparable<Kind> permits TypedKind {
    /** A property of a kind on which the shared mechanisms act. */
    enum Trait {
        /** Its resources have no unique names. They are log entries, or Covey derives them from other resources. */
        UNNAMED,
        /** A cluster may have 100,000 of them, and they change all the time. */
        NUMEROUS,
        /**
         * Some of its resources use ports, addresses or host names. Their specifications implement {@code Claimant}.
         */
        CLAIMS,
        /** The status of a resource says on which node it runs. */
        PLACED_BY_STATUS
    }

    /** Returns the word in store keys and messages, such as {@code node} or {@code join-string}. */
    String word();

    /** Returns the word in REST paths, such as {@code nodes}. */
    String plural();

    /** Returns the token with which its resources are read. */
    Type<?, ?> type();

    /** Returns whether it has a trait. */
    boolean has(Trait trait);

    /** Returns whether a write to a resource of another kind may create and delete resources of this kind. */
    boolean isPartOf(Kind owner);

    /** Returns the prefix of the store keys of its specifications. */
    String specPrefix();

    /** Returns the prefix of the store keys of its statuses. */
    String statusPrefix();

    /** Returns whether its resources have names that are unique within the kind. */
    default boolean named() {
        return !has(Trait.UNNAMED);
    }

    /** Returns the record that holds its specification, or the interface of all variants. */
    default Class<? extends ResourceSpec> specType() {
        return type().spec();
    }

    /** Returns the record that holds its status. */
    default Class<? extends ResourceStatus> statusType() {
        return type().status();
    }

    /** Returns its placeholder in help texts, such as {@code JOIN_STRING}. */
    default String placeholder() {
        return word().toUpperCase(Locale.ROOT).replace('-', '_');
    }

    @Override
    default int compareTo(Kind other) {
        return word().compareTo(other.word());
    }
}
