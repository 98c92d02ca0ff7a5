package dev.covey.master.platform.operations;

import dev.covey.master.platform.api.ResourceHeader;
import dev.covey.master.platform.http.OmittedIfEmpty;
import dev.covey.model.FlattenedFields;
import dev.covey.model.Resource;
import dev.covey.model.cluster.OperationSpec;
import dev.covey.model.cluster.OperationStatus;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** A long-running operation as the API returns it. */
public record OperationView(
        @FlattenedFields ResourceHeader header,
        String type,
        String subject,
        String actor,
        int attempt,
        boolean cancelled,
        Map<String, String> parameters,
        @OmittedIfEmpty Optional<CodeState> confirmation,
        OperationStatus status) {
    /** Builds the view of a stored resource. */
    public static OperationView of(Resource<?, ?> resource, OperationSpec spec) {
        return new OperationView(
                ResourceHeader.of(resource),
                spec.type(),
                spec.subject(),
                spec.actor(),
                spec.attempt(),
                spec.cancelled(),
                spec.parameters().entrySet().stream()
                        .filter(parameter -> !parameter.getKey().equals(OperationParameters.SEALED))
                        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue)),
                spec.confirmation().map(code -> new CodeState(code.until(), code.triesLeft(), code.given())),
                resource.status()
                        .map(OperationStatus.class::cast)
                        .orElse(new OperationStatus(
                                OperationStatus.State.PENDING, spec.attempt(), List.of(), List.of(), "")));
    }

    /** The state of the confirmation code. */
    public record CodeState(Instant until, int triesLeft, boolean given) {}
}
