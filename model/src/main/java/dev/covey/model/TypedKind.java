package dev.covey.model;

import java.util.List;

/** The constant that declares a {@link Kind}. It is also the {@link Type} of the kind's resources. Immutable. */
public final class TypedKind<S extends ResourceSpec, T extends ResourceStatus> implements Kind, Type<S, T> {
    private final String word;
    private final String plural;
    private final Class<S> spec;
    private final Class<T> status;
    private final List<Trait> traits;
    private final List<Kind> owners;
    private final String specPrefix;
    private final String statusPrefix;

    /**
     * Declares a kind.
     *
     * @param word in lower case with dashes; it is part of every store key, so it can never change
     * @param plural the word in REST paths
     */
    public TypedKind(String word, String plural, Class<S> spec, Class<T> status, Trait... traits) {
        this(word, plural, spec, status, List.of(traits), List.of());
    }

    private TypedKind(
            String word, String plural, Class<S> spec, Class<T> status, List<Trait> traits, List<Kind> owners) {
        this.word = word;
        this.plural = plural;
        this.spec = spec;
        this.status = status;
        this.traits = traits;
        this.owners = owners;
        this.specPrefix = Key.SPECS + word + "/";
        this.statusPrefix = "s/" + word + "/";
    }

    /** Completes the declaration with the kinds for which {@link #isPartOf} is true. */
    public TypedKind<S, T> partOf(Kind... kinds) {
        return new TypedKind<>(word, plural, spec, status, traits, List.of(kinds));
    }

    /** Returns the type of those of its resources whose specification is of one variant. */
    public <V extends S> Type<V, T> variant(Class<V> variant) {
        return new Variant<>(this, variant, status);
    }

    @Override
    public String word() {
        return word;
    }

    @Override
    public String plural() {
        return plural;
    }

    @Override
    public Type<S, T> type() {
        return this;
    }

    @Override
    public boolean has(Trait trait) {
        return traits.contains(trait);
    }

    @Override
    public boolean isPartOf(Kind owner) {
        return owners.contains(owner);
    }

    @Override
    public String specPrefix() {
        return specPrefix;
    }

    @Override
    public String statusPrefix() {
        return statusPrefix;
    }

    @Override
    public Kind kind() {
        return this;
    }

    @Override
    public Class<S> spec() {
        return spec;
    }

    @Override
    public Class<T> status() {
        return status;
    }

    @Override
    public String toString() {
        return word;
    }
}
