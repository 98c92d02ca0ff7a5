package dev.covey.master.platform.kinds;

import dev.covey.master.platform.api.EndpointDoc;
import dev.covey.master.platform.api.QueryParameter;
import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandContext;
import dev.covey.master.platform.http.HttpErrors;
import dev.covey.model.DisplayNames;
import dev.covey.model.FieldChecks;
import dev.covey.model.Key;
import dev.covey.model.ProblemException;
import dev.covey.model.ResourceSpec;
import dev.covey.model.ResourceStatus;
import dev.covey.model.json.Json;
import dev.covey.runtime.resource.Resources;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Turns the items of a bulk change into commands. Thread-safe.
 *
 * @param flags the names of the query parameters that are true
 */
record BulkAction<S extends ResourceSpec, T extends ResourceStatus>(
        ResourceKind<S, T> kind, String verb, List<String> flags) {

    /** Returns the verbs that a kind's bulk requests take. */
    static List<String> verbs(ResourceKind<?, ?> kind) {
        return Stream.concat(
                        kind.writes().stream().map(write -> write.verb().name()),
                        kind.table().map(_ -> BulkRequest.CSV).stream())
                .toList();
    }

    BulkAction {
        if (!verbs(kind).contains(verb)) {
            throw HttpErrors.unknownName("action", verb, verbs(kind));
        }
    }

    /** Returns the table whose rows are the items, if the action reads CSV. */
    Optional<SettingsTable> table() {
        return kind.table().filter(_ -> verb.equals(BulkRequest.CSV));
    }

    /** Returns an item's write. It may block. */
    CommandBatch.Entry entry(BulkRequest.Item item, Optional<ObjectNode> shared, CommandContext context) {
        ObjectNode body = item.body().or(() -> shared).map(ObjectNode::deepCopy).orElseGet(Json::object);
        Command command;
        try {
            command = table().map(columns -> upsert(columns, item.name(), body, context))
                    .orElseGet(() -> write(item, body));
        } catch (ProblemException refusal) {
            command = new KindCommand(kind.kind(), verb, _ -> {
                throw refusal;
            });
        }
        return new CommandBatch.Entry(item.name(), command);
    }

    private Command write(BulkRequest.Item item, ObjectNode body) {
        KindWrite write = kind.write(verb);
        if (write.doc().request().equals(EndpointDoc.Payload.NONE) && !body.isEmpty()) {
            throw HttpErrors.malformed("malformed_bulk", "'%s' takes no body.".formatted(verb));
        }
        Set<QueryParameter> set = write.doc().parameters().stream()
                .filter(flag -> flags.contains(flag.name()))
                .collect(Collectors.toUnmodifiableSet());
        String name = DisplayNames.normalized(item.name());
        Command command = write.command()
                .apply(
                        write.is(KindWrite.CREATE)
                                ? new WriteRequest("", body.put("name", name), set)
                                : new WriteRequest(name, body, set));
        OptionalLong revision = item.revision().map(OptionalLong::of).orElseGet(OptionalLong::empty);
        return KindCommand.conditional(command, kind.type(), name, revision);
    }

    private Command upsert(SettingsTable columns, String name, ObjectNode cells, CommandContext context) {
        Resources resources = context.resources();
        FieldChecks.name("name", name);
        if (resources.view().get(Key.nameRow(kind.kind(), name)).isEmpty()) {
            return kind.command(
                    KindWrite.CREATE,
                    WriteRequest.of(
                            "", columns.request(cells, Json.object(), resources).put("name", name)));
        }
        JsonNode settings = kind.settingsOf(context.actor().find(resources, kind.type(), name), resources);
        return kind.command(KindWrite.UPDATE, WriteRequest.of(name, columns.request(cells, settings, resources)));
    }
}
