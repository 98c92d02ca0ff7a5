package dev.covey.master.cluster.repair;

import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.command.CommandPlan;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.master.platform.http.HttpErrors;
import dev.covey.model.FieldChecks;
import dev.covey.model.Key;
import dev.covey.model.Kind;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.SealedSecret;
import dev.covey.model.catalog.KindCatalog;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.json.Json;
import dev.covey.model.json.RowCodec;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.resource.TransactionBuilder;
import dev.covey.runtime.store.StoreView;
import dev.covey.runtime.store.UnreadableRowException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/**
 * Replaces or deletes a row, provided that it is still unreadable.
 *
 * @param content the new JSON; empty to delete the row
 */
record RepairRow(String row, Optional<String> content, StoreSealer seals) implements Command {

    /** The only field of a {@link SealedSecret}. */
    private static final String BOX = "box";

    /**
     * Returns the rows that are unreadable now. It decodes all resources; other rows are known once they were needed.
     */
    static List<UnreadableRowException> scan(Resources resources) {
        KindCatalog.ALL.forEach(kind -> resources.stream(kind.type()).forEach(_ -> {}));
        return resources.faults().unreadable(resources.view());
    }

    /** Returns the fault of a row that this master has failed to read, or refuses the request. */
    static UnreadableRowException find(Resources resources, String row) {
        KindCatalog.keyOfRow(row)
                .ifPresent(key -> resources.getIfReadable(key.kind().type(), key.id()));
        return resources.faults().unreadable(resources.view()).stream()
                .filter(fault -> fault.row().key().equals(row))
                .findFirst()
                .orElseThrow(() -> HttpErrors.notFound("There is no such unreadable row. See 'covey repair list'."));
    }

    @Override
    public Kind kind() {
        return CoreKinds.CLUSTER;
    }

    @Override
    public String verb() {
        return "repair";
    }

    @Override
    public boolean isRepair() {
        return true;
    }

    @Override
    public CommandPlan plan(CommandContext context) {
        StoreView view = context.resources().view();
        UnreadableRowException fault = find(context.resources(), row);
        TransactionBuilder builder =
                context.newTransaction().expect(row, view.get(row).orElseThrow().modRevision());
        if (content.isPresent()) {
            byte[] json = parseReplacement(content.get());
            fault.checkReplacement(json);
            KindCatalog.keyOfSpecRow(row)
                    .ifPresent(key -> checkSpecification(
                            context.resources(), key, json, fault.row().value()));
            if (!context.dataLoss().confirmed()) {
                requireOwnSecrets(json);
            }
            builder.put(row, json);
        } else {
            requireConfirmation(context);
            delete(context.resources(), builder);
        }
        Key subject = KindCatalog.keyOfRow(row)
                .orElseGet(() -> context.resources().needOwnCluster().key());
        return CommandPlan.of(builder, subject, (content.isPresent() ? "replaced " : "deleted ") + row);
    }

    private void delete(Resources resources, TransactionBuilder builder) {
        Optional<Key> resource = KindCatalog.keyOfRow(row);
        if (resource.isEmpty()) {
            builder.delete(row);
            return;
        }
        Key key = resource.get();
        builder.delete(key.statusRow());
        // An operation without a status would run again.
        if (row.equals(key.specRow()) || key.kind() == CoreKinds.OPERATION) {
            builder.delete(key.specRow());
            resources.indexedName(key).ifPresent(name -> builder.delete(Key.nameRow(key.kind(), name)));
        } else {
            // A controller watches the specification, and not the status that it writes.
            resources
                    .view()
                    .get(key.specRow())
                    .ifPresent(spec ->
                            builder.expect(spec.key(), spec.modRevision()).put(spec.key(), spec.value()));
        }
    }

    /** A secret is encrypted for its row, so one that was copied from another row or was damaged is useless. */
    private void requireOwnSecrets(byte[] json) {
        List<String> losses = secrets(Json.readTree(json))
                .filter(field ->
                        !opens(new SealedSecret(field.getValue().path(BOX).asString())))
                .map(field ->
                        "The secret in the field '%s' cannot be decrypted. What uses it fails until you set it again."
                                .formatted(field.getKey()))
                .toList();
        if (!losses.isEmpty()) {
            throw new ProblemException(new Problem.DestroysData(losses));
        }
    }

    private static Stream<Map.Entry<String, JsonNode>> secrets(JsonNode value) {
        return Stream.concat(
                value.propertyStream()
                        .filter(field -> field.getValue().path(BOX).isString()),
                value.valueStream().flatMap(RepairRow::secrets));
    }

    private boolean opens(SealedSecret secret) {
        try {
            var _ = seals.open(row, secret);
            return true;
        } catch (ProblemException _) {
            return false;
        }
    }

    private static byte[] parseReplacement(String text) {
        return text.strip().matches("[0-9]+") ? Json.utf8(text.strip()) : Json.bytes(Json.readObject(Json.utf8(text)));
    }

    /** A replacement is input. It may keep the unknown fields of the row, but a new one is a typing error. */
    private static void checkSpecification(Resources resources, Key key, byte[] json, byte[] old) {
        Resource<?, ?> repaired = RowCodec.read(key.kind(), json, 0, problem -> {
            throw new ProblemException(problem);
        });
        FieldChecks.that(repaired.id().equals(key.id()), "meta.id", key.id(), repaired.id());
        resources
                .indexedName(key)
                .ifPresent(name -> FieldChecks.that(repaired.name().equals(name), "meta.name", name, repaired.name()));
        requireUnique(resources, repaired);
        String known =
                new String(RowCodec.spec(repaired.meta(), repaired.spec(), Optional.empty()), StandardCharsets.UTF_8)
                        + new String(old, StandardCharsets.UTF_8);
        fieldNames(Json.readTree(json))
                .forEach(name -> FieldChecks.require(
                        known.contains(Json.text(name)), "content", "has the unknown field '%s'.".formatted(name)));
    }

    /** The row of another resource is the likeliest template for a replacement. */
    private static void requireUnique(Resources resources, Resource<?, ?> repaired) {
        repaired.spec()
                .uniqueFields()
                .forEach((field, value) -> resources.stream(repaired.kind().type())
                        .forEach(other -> FieldChecks.require(
                                !value.equals(other.spec().uniqueFields().get(field)),
                                "spec." + field,
                                "is already used by '" + other.name() + "'.")));
    }

    private static Stream<String> fieldNames(JsonNode value) {
        return Stream.concat(value.propertyNames().stream(), value.valueStream().flatMap(RepairRow::fieldNames));
    }

    private void requireConfirmation(CommandContext context) {
        if (row.startsWith(Key.specPrefix(CoreKinds.CLUSTER))) {
            context.resources().needOwnCluster(); // fails if this is the row without which nothing works
        }
        if (row.startsWith(TransactionBuilder.COUNTERS)) {
            throw CommandPreconditions.conflict(
                    "unreadable_row",
                    "Without this counter, its numbers would be issued again. Replace it with a number that is higher than all of them.");
        }
        if (!context.dataLoss().confirmed()) {
            throw new ProblemException(new Problem.DestroysData(List.of(
                    "The cluster forgets what %s holds. If the row belongs to an instance, a volume or a node, workers may delete their disks."
                            .formatted(row))));
        }
    }

    /** Omits the content, which may hold secrets. */
    @Override
    public String toString() {
        return "repair of " + row;
    }
}
