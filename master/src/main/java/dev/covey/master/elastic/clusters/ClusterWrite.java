package dev.covey.master.elastic.clusters;

import dev.covey.master.elastic.settings.ElasticSettings;
import dev.covey.master.elastic.settings.RolloutOverride;
import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.LabelPatch;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.master.platform.http.RequestBinder;
import dev.covey.model.StoredAt;
import java.util.List;
import java.util.OptionalLong;
import tools.jackson.databind.node.ObjectNode;

/**
 * A request to create or update an elastic cluster, in a form that an operation can keep.
 *
 * @param cluster the id that it has or will have
 * @param operation the id that its operation will have
 * @param revision the revision that an update expects, if any
 * @param json the request's body, which may hold secret values
 */
@StoredAt("sealed/deploy")
public record ClusterWrite(String cluster, String operation, boolean creates, OptionalLong revision, ObjectNode json) {
    /** Request fields that are handled separately from the cluster's settings. */
    private static final List<String> SEPARATE_FIELDS = List.of("name", "labels", "provider", "login");

    /** Returns a request's settings and the named other fields. Refuses a request with an unknown field. */
    static ObjectNode form(ObjectNode json, String... others) {
        ObjectNode form = json.deepCopy().without(SEPARATE_FIELDS);
        ElasticSettings.PATCHER.rejectUnknownFields(form, List.of(others));
        return form;
    }

    ElasticClusterHandler.ElasticIdentityRequest identity() {
        return RequestBinder.readPart(json, ElasticClusterHandler.ElasticIdentityRequest.class);
    }

    /** Returns the image as the request names it; empty if it names none. */
    String image() {
        return json.path("image").stringValue("");
    }

    ClusterWrite withImage(String id) {
        return new ClusterWrite(
                cluster, operation, creates, revision, json.deepCopy().put("image", id));
    }

    ClusterWrite expecting(long other) {
        return new ClusterWrite(cluster, operation, creates, OptionalLong.of(other), json);
    }

    Command command(StoreSealer seals) {
        var body = identity();
        return creates
                ? new CreateElasticCluster(
                        cluster, operation, body.name().orElseThrow(), new LabelPatch(body.labels()), form(json), seals)
                : new ChangeElasticCluster(
                        cluster,
                        revision,
                        operation,
                        body.name(),
                        form(json, RolloutOverride.FIELD),
                        LabelPatch.ofUpdate(json, body.labels()),
                        seals);
    }

    /** Omits the body. */
    @Override
    public String toString() {
        return "ClusterWrite[" + cluster + "]";
    }
}
