package dev.covey.model.json;

import dev.covey.model.FieldChecks;
import dev.covey.model.Kind;
import dev.covey.model.Problem;
import dev.covey.model.Resource;
import dev.covey.model.ResourceMeta;
import dev.covey.model.ResourceSpec;
import dev.covey.model.ResourceStatus;
import dev.covey.model.catalog.KindCatalog;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import tools.jackson.databind.ObjectReader;

/**
 * Encodes and decodes the row with a resource's metadata and specification, by the rules of {@link StoredJson}.
 * Thread-safe.
 */
public final class RowCodec {

    /** The content of a specification row. Its parts are optional only so that a missing one gets no default. */
    private record SpecRow<S extends ResourceSpec>(Optional<ResourceMeta> meta, Optional<S> spec) {}

    private static final Map<Kind, ObjectReader> SPEC_READERS = new ConcurrentHashMap<>();

    private RowCodec() {}

    /** Encodes a row, with the unknown fields and enum constants of the row that it replaces. */
    public static byte[] spec(ResourceMeta meta, ResourceSpec spec, Optional<byte[]> replaced) {
        // Unlike a field of SpecRow, whose declared type has no variants, a node writes the variant's name.
        byte[] row = Json.bytes(Json.object().putPOJO("meta", meta).putPOJO("spec", spec));
        return replaced.map(stored -> UnknownContent.keep(row, stored, json -> {
                    Resource<?, ?> known = read(KindCatalog.of(spec), json, 0, _ -> {});
                    return spec(known.meta(), known.spec(), Optional.empty());
                }))
                .orElse(row);
    }

    /**
     * Decodes a row into a resource without a status.
     *
     * @param violations receives each check that the row would fail as input
     * @throws ProblemException if the row is damaged, or has a value that no default can replace
     */
    public static Resource<ResourceSpec, ResourceStatus> read(
            Kind kind, byte[] json, long revision, Consumer<Problem> violations) {
        ObjectReader reader = SPEC_READERS.computeIfAbsent(kind, _ -> Json.reader(SpecRow.class, kind.specType()));
        SpecRow<?> row = FieldChecks.tolerating(
                problem -> {
                    violations.accept(problem);
                    return true;
                },
                () -> (SpecRow<?>) Json.read(json, reader));
        return new Resource<>(
                kind,
                row.meta().filter(meta -> !meta.id().isEmpty()).orElseThrow(() -> Json.badField("meta")),
                row.spec().orElseThrow(() -> Json.badField("spec")),
                Optional.empty(),
                revision);
    }
}
