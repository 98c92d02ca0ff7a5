package dev.covey.master.elastic.openstack;

import dev.covey.model.json.Json;
import java.util.Map;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** A stack of {@link CloudStub}: busy for some looks, then made. For one thread at a time. */
final class FakeStack {

    private final String id;
    private final String name;
    private final Map<String, Part> parts = new TreeMap<>();
    private JsonNode goal = Json.object();
    private String action = "CREATE";
    private String outcome = "IN_PROGRESS";
    private int pollsLeft;
    private boolean isStuck;
    private int condemned;

    FakeStack(String id, String name) {
        this.id = id;
        this.name = name;
    }

    private record Part(String id, String type, String status, String reason, JsonNode made) {
        boolean hasFailed() {
            return status.endsWith("FAILED");
        }

        Part failed() {
            return new Part(id, type, "CHECK_FAILED", reason, made);
        }
    }

    String id() {
        return id;
    }

    String name() {
        return name;
    }

    /** Takes what was ordered, and is busy with it. */
    void begin(String newAction, JsonNode newGoal, int polls) {
        action = newAction;
        goal = newAction.equals("DELETE") ? goal : newGoal;
        outcome = "IN_PROGRESS";
        pollsLeft = polls;
    }

    /** Somebody looks; true if the stack has gone. */
    boolean poll() {
        if (outcome.equals("IN_PROGRESS") && pollsLeft-- <= 0) {
            if (action.equals("DELETE") && !isStuck) {
                return true;
            }
            finish();
        }
        return false;
    }

    /** The next end of it fails. */
    void stick() {
        isStuck = true;
    }

    /** A part is made again when something is ordered next. */
    void condemn(String part) {
        parts.computeIfPresent(part, (_, old) -> old.failed());
    }

    private void finish() {
        if (isStuck && action.equals("DELETE")) {
            isStuck = false;
            outcome = "FAILED";
            return;
        }
        JsonNode resources = goal.path("template").path("resources");
        parts.keySet().removeIf(part -> !resources.has(part));
        resources.properties().forEach(each -> parts.put(each.getKey(), made(each)));
        boolean hasFailed = parts.values().stream().anyMatch(Part::hasFailed);
        outcome = hasFailed ? "FAILED" : "COMPLETE";
    }

    private Part made(Map.Entry<String, JsonNode> each) {
        Part old = parts.get(each.getKey());
        JsonNode properties = each.getValue().path("properties");
        boolean isBad = properties.path("image").stringValue("").endsWith("-bad");
        boolean isRecreated = old != null && old.status().equals("CHECK_FAILED");
        condemned += isRecreated ? 1 : 0;
        String first = id + "-" + each.getKey();
        String number = old == null ? first : isRecreated ? first + "-" + condemned : old.id();
        return new Part(
                number,
                each.getValue().path("type").stringValue(""),
                isBad ? "CREATE_FAILED" : "CREATE_COMPLETE",
                isBad ? noHost(each.getKey()) : "state changed",
                properties);
    }

    private static String noHost(String part) {
        return "ResourceInError: resources."
                + part
                + ": Went to status ERROR due to \"Message: No valid host was found, Code: 500\"";
    }

    /** As in a list of stacks. */
    ObjectNode summary() {
        ObjectNode summary = Json.object()
                .put("id", id)
                .put("stack_name", name)
                .put("stack_status", action + "_" + outcome)
                .put("stack_status_reason", "Stack " + action + " " + outcome);
        ArrayNode tags = summary.putArray("tags");
        for (String tag : goal.path("tags").stringValue("").split(",")) {
            tags.add(tag);
        }
        return summary;
    }

    /** What Heat tells of the parts. */
    ObjectNode resources() {
        ObjectNode answer = Json.object();
        ArrayNode list = answer.putArray("resources");
        parts.forEach((part, made) -> list.addObject()
                .put("resource_name", part)
                .put("physical_resource_id", made.id())
                .put("resource_type", made.type())
                .put("resource_status", made.status())
                .put("resource_status_reason", made.reason()));
        return answer;
    }

    /** What Octavia tells of the pool; a server of this id does not answer. */
    void members(ArrayNode list, java.util.Set<String> silent) {
        parts.forEach((part, made) -> {
            String instance = part.substring(Math.min(part.length(), 2));
            if (part.startsWith(HeatTemplate.MEMBER)) {
                list.addObject()
                        .put("id", made.id())
                        .put("address", "10.9.0." + (10 + Math.abs(part.hashCode() % 200)))
                        .put("weight", made.made().path("weight").asInt(1))
                        .put("operating_status", silent.contains(instance) ? "ERROR" : "ONLINE");
            }
        });
    }
}
