package dev.covey.master.elastic.openstack;

import dev.covey.model.json.Json;
import java.net.URI;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** What the services of {@link CloudStub} know and say. For one thread at a time. */
final class FakeCloud {

    private static final int POLLS = 2;

    final TreeMap<String, FakeStack> stacks = new TreeMap<>();
    final Set<String> silent = new HashSet<>();
    final Set<String> lost = new HashSet<>();
    final Set<String> tokens = new HashSet<>();
    private final List<ObjectNode> saved = new ArrayList<>();
    private final String base;
    private final String password;
    private int made;
    volatile boolean hasGnocchi;
    volatile String console = "";

    FakeCloud(String base, String password) {
        this.base = base;
        this.password = password;
    }

    /**
     * An answer.
     *
     * @param token that Keystone gives with it; empty for none
     */
    record Answer(int status, JsonNode body, String token) {
        Answer(int status, JsonNode body) {
            this(status, body, "");
        }

        static Answer refusal(int status, String sentence) {
            ObjectNode body = Json.object();
            body.putObject("error").put("message", sentence);
            return new Answer(status, body);
        }
    }

    /** A service's answer to a request. */
    Answer answer(String method, URI uri, String token, JsonNode body) {
        List<String> path = List.of(uri.getPath().substring(1).split("/"));
        if (path.getFirst().equals("identity")) {
            return token(body);
        }
        if (!tokens.contains(token)) {
            return Answer.refusal(401, "Authentication required");
        }
        if (path.getFirst().equals("heat")) {
            return heat(method, path, String.valueOf(uri.getQuery()), body);
        }
        if (path.stream().anyMatch(lost::contains)) {
            return Answer.refusal(404, "It could not be found.");
        }
        if (body.has("os-getConsoleOutput")) {
            return new Answer(200, Json.object().put("output", console));
        }
        if (path.getLast().equals("action")) {
            return save(path.get(2), body.path("createImage"));
        }
        return new Answer(200, thing(path));
    }

    /** Glance has the image at once, and all of it after one look. */
    private Answer save(String server, JsonNode wanted) {
        ObjectNode image = Json.object().put("id", server + "-image-" + ++made);
        image.put("name", wanted.path("name").stringValue("")).put("status", "saving");
        wanted.path("metadata").properties().forEach(each -> image.set(each.getKey(), each.getValue()));
        saved.add(image);
        return new Answer(202, Json.object());
    }

    private Answer token(JsonNode body) {
        JsonNode identity = body.path("auth").path("identity");
        String secret = identity.path("password").path("user").path("password").stringValue("")
                + identity.path("application_credential").path("secret").stringValue("");
        if (!secret.equals(password)) {
            return Answer.refusal(401, "The request you have made requires authentication.");
        }
        String token = "token-" + ++made;
        tokens.add(token);
        ObjectNode answer = Json.object();
        ObjectNode about = answer.putObject("token");
        about.put("issued_at", "2030-01-01T00:00:00.000000Z");
        about.put("expires_at", "2030-01-01T01:00:00.000000Z");
        ArrayNode catalog = about.putArray("catalog");
        for (OpenStackService service : OpenStackService.values()) {
            if (service == OpenStackService.GNOCCHI && !hasGnocchi) {
                continue;
            }
            ObjectNode entry = catalog.addObject().put("type", service.type());
            entry.putArray("endpoints")
                    .addObject()
                    .put("interface", "public")
                    .put("region", "RegionOne")
                    .put("url", base + "/" + service.toString().toLowerCase(java.util.Locale.ROOT));
        }
        return new Answer(201, answer, token);
    }

    private Answer heat(String method, List<String> path, String query, JsonNode body) {
        if (path.size() == 2) {
            return method.equals("POST") ? create(body) : list(query.replace("name=", ""));
        }
        Optional<FakeStack> stack = Optional.ofNullable(stacks.get(path.get(2)))
                .filter(found -> found.id().equals(path.get(3)));
        if (stack.isEmpty()) {
            return Answer.refusal(404, "The Stack (%s) could not be found.".formatted(path.get(2)));
        }
        return switch (method) {
            case "PATCH" -> {
                stack.get().condemn(path.getLast());
                yield new Answer(200, Json.object());
            }
            case "PUT" -> begun(202, stack.get(), "UPDATE", body);
            case "DELETE" -> begun(204, stack.get(), "DELETE", body);
            default -> new Answer(200, stack.get().resources());
        };
    }

    private static Answer begun(int status, FakeStack stack, String action, JsonNode body) {
        stack.begin(action, body, POLLS);
        return new Answer(status, Json.object());
    }

    private Answer create(JsonNode body) {
        String name = body.path("stack_name").stringValue("");
        if (stacks.containsKey(name)) {
            return Answer.refusal(409, "The Stack (%s) already exists.".formatted(name));
        }
        FakeStack stack = new FakeStack("stack-" + ++made, name);
        stacks.put(name, stack);
        stack.begin("CREATE", body, POLLS);
        ObjectNode answer = Json.object();
        answer.putObject("stack").put("id", stack.id());
        return new Answer(201, answer);
    }

    private Answer list(String name) {
        stacks.values().removeIf(stack -> stack.name().equals(name) && stack.poll());
        ObjectNode answer = Json.object();
        ArrayNode list = answer.putArray("stacks");
        Optional.ofNullable(stacks.get(name)).ifPresent(stack -> list.add(stack.summary()));
        return new Answer(200, answer);
    }

    private ObjectNode thing(List<String> path) {
        ObjectNode answer = Json.object();
        switch (path.getLast()) {
            case "members" -> {
                ArrayNode members = answer.putArray("members");
                stacks.values().stream()
                        .filter(stack -> path.get(4).startsWith(stack.id()))
                        .forEach(stack -> stack.members(members, silent));
            }
            case "images" -> {
                items(answer, "images", "app-v1", "app-v2", "app-bad");
                saved.forEach(image -> answer.withArray("images").add(image.deepCopy()));
                saved.forEach(image -> image.put("status", "active"));
            }
            case "flavors" -> items(answer, "flavors", "small", "large");
            case "networks" -> items(answer, "networks", "backend", "public");
            case "subnets" -> items(answer, "subnets", "backend-subnet");
            case "os-keypairs" ->
                answer.putArray("keypairs").addObject().putObject("keypair").put("name", "lab");
            default -> {
                answer.putObject("server").putObject("flavor").put("id", "id-of-large");
                answer.putObject("flavor").put("vcpus", 4);
                answer.putObject("loadbalancer").put("vip_address", "10.9.0.5");
                answer.putObject("floatingip").put("floating_ip_address", "203.0.113.5");
            }
        }
        return answer;
    }

    private static void items(ObjectNode answer, String field, String... names) {
        ArrayNode list = answer.putArray(field);
        for (String name : names) {
            list.addObject().put("id", "id-of-" + name).put("name", name);
        }
    }
}
