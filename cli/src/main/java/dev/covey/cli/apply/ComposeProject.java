package dev.covey.cli.apply;

import dev.covey.cli.api.Api;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Translates a file of the Compose specification into manifests (decision 103). A project becomes a network, and each
 * service an elastic cluster in it. Their names begin with the project's. Used once.
 */
final class ComposeProject {
    /** The key of the block with Covey's own fields. */
    static final String EXTENSION = "x-covey";

    private static final String COMPLETED = "service_completed_successfully";
    private static final long GIBIBYTE = 1L << 30;
    private static final long MAX_DEFAULT_VOLUME_GIBIBYTES = 10;
    private static final int DEFAULT_VOLUMES_PER_DISK = 8;
    private static final int MAX_SERVICES = 100;

    /**
     * When {@code covey apply} turns to a service.
     *
     * @param after the titles of the clusters that must be healthy first
     * @param runs whether it is a job that must succeed before the next services
     */
    record StartOrder(List<String> after, boolean runs) {
        static final StartOrder NONE = new StartOrder(List.of(), false);
    }

    private final Path file;
    private final ExternalValues external;
    private final ComposeValue root;
    private final ClusterInventory inventory;
    private final String name;
    private final Map<String, ComposeValue> services;
    private final Map<String, ComposeService> translated = new LinkedHashMap<>();
    private final Set<String> published = new HashSet<>();
    private final Map<String, StartOrder> orders = new HashMap<>();
    private final Map<List<String>, ManifestReader.YamlDocument> manifests = new LinkedHashMap<>();

    /** Returns whether a document is a Compose file, and so no manifest. */
    static boolean isIn(ManifestReader.YamlDocument document) {
        Set<String> keys = ComposeValue.root(document, new ComposeVariables(Map.of()), new ManifestErrors())
                .entries()
                .keySet();
        return keys.contains("services") && !keys.contains("kind");
    }

    ComposeProject(
            ManifestReader.YamlDocument document,
            Map<String, String> environment,
            ExternalValues external,
            ClusterInventory inventory,
            ManifestErrors errors) {
        this.file = document.file();
        this.inventory = inventory;
        this.external = external;
        ComposeVariables variables = new ComposeVariables(environment, external::noteVariable);
        Path defaults = file.resolveSibling(".env");
        // Python projects often have a directory of this name.
        if (Files.isRegularFile(defaults)) {
            variables.load(defaults, variablesText(defaults));
        }
        this.root = ComposeValue.root(document, variables, errors)
                .allowing("version", "name", "services", "volumes", "networks", "secrets", "configs");
        this.name = variables
                .get("COMPOSE_PROJECT_NAME")
                .orElseGet(() -> root.get("name").textOr(String.valueOf(path("").getFileName())))
                .toLowerCase(Locale.ROOT)
                .replaceAll("[^a-z0-9_-]", "");
        root.get("name").require(name.matches("[a-z0-9].{0,39}"), "must be up to 40 letters, digits, - and _.");
        List<String> profiles =
                List.of(variables.get("COMPOSE_PROFILES").orElse("").split(",", -1));
        this.services = root.get("services").entries();
        services.values()
                .removeIf(service -> !service.get("profiles").names().isEmpty()
                        && Collections.disjoint(service.get("profiles").names(), profiles));
    }

    /** Returns the manifests. Each cluster follows those that it depends on. */
    List<ManifestReader.YamlDocument> translate() {
        if (services.isEmpty() || services.size() > MAX_SERVICES) {
            root.get("services").refuse("must have 1 to %d services.".formatted(MAX_SERVICES));
            return List.of();
        }
        root.get(EXTENSION).require(!root.get(EXTENSION).isSet(), "belongs into a service or a volume.");
        checkNetworks();
        declare("network", name, Map.of(), root);
        services.keySet().forEach(this::visit);
        for (ComposeService service : translated.values()) {
            service.declare(translated.values().stream()
                    .flatMap(service::volumesSharedWith)
                    .toList());
        }
        return List.copyOf(manifests.values());
    }

    /** Returns the order of each service, by the title of its cluster. Call it after {@link #translate}. */
    Map<String, StartOrder> startOrders() {
        return orders;
    }

    private void visit(String service) {
        if (orders.containsKey(title(service))) {
            return;
        }
        ComposeValue definition = Objects.requireNonNull(services.get(service));
        ComposeValue dependsOn = definition.get("depends_on");
        boolean runs = services.values().stream()
                .anyMatch(other -> condition(other.get("depends_on"), service).equals(COMPLETED));
        orders.put(
                title(service),
                new StartOrder(dependsOn.names().stream().map(this::title).toList(), runs));
        for (String other : dependsOn.names()) {
            if (services.containsKey(other)) {
                visit(other);
                dependsOn.require(translated.containsKey(other), "leads back to this service.");
            } else {
                dependsOn.require(
                        dependsOn.isMapping()
                                && dependsOn.get(other).get("required").text().equals("false"),
                        "names '%s', which is no active service.".formatted(other));
            }
        }
        translated.put(service, new ComposeService(this, service, definition, runs));
    }

    private static String condition(ComposeValue dependsOn, String service) {
        if (!dependsOn.isMapping()) {
            return "";
        }
        ComposeValue condition =
                dependsOn.get(service).allowing("condition", "required").get("condition");
        condition.require(
                List.of("", "service_started", "service_healthy", COMPLETED).contains(condition.text()),
                "must be service_started, service_healthy or " + COMPLETED + ".");
        return condition.text();
    }

    private String title(String service) {
        return DeclaredKind.CLUSTER.title(qualified(service));
    }

    /** One network can stand for several only if they keep no two services apart. */
    private void checkNetworks() {
        for (ComposeValue network : root.get("networks").entries().values()) {
            network.allowing("name", "driver", "external");
            network.get("driver")
                    .require(network.get("driver").text().matches("|bridge|overlay"), "must be bridge or overlay.");
            network.get("external")
                    .require(
                            !network.get("external").isTrue(),
                            "is not supported, because a project has a network of its own.");
        }
        for (ComposeValue service : services.values()) {
            services.forEach((other, definition) -> service.get("networks")
                    .require(
                            !Collections.disjoint(networks(service), networks(definition)),
                            "keeps it apart from '%s', but all services of a project share one network."
                                    .formatted(other)));
        }
    }

    private static List<String> networks(ComposeValue service) {
        List<String> named = service.get("networks").names();
        return named.isEmpty() ? List.of("default") : named;
    }

    String name() {
        return name;
    }

    /** Returns the name in Covey of a service, a volume or a secret. */
    String qualified(String local) {
        return name + "-" + local;
    }

    /** Returns the absolute form of a path in the file. */
    Path path(String relative) {
        return file.toAbsolutePath().resolveSibling(relative).normalize();
    }

    /** Returns the text of a file with variables. */
    String variablesText(Path variables) {
        return external.files().read(file, variables, ComposeVariables.MAX_LENGTH);
    }

    /** Returns whether a path leads to a regular file that this project may read. */
    boolean mayMount(Path source) {
        return Files.isRegularFile(source) && external.files().mayRead(file, source);
    }

    /** Returns a text for a manifest, hidden if a variable has gone into it. */
    Object guarded(String text) {
        return root.source().variables().occurIn(text) ? hidden(text) : text;
    }

    Map<String, String> hidden(String text) {
        return external.hide(text);
    }

    boolean isStateful(String cluster) {
        return inventory
                .find(DeclaredKind.CLUSTER, cluster)
                .filter(view -> Api.Cluster.of(view).elastic().stateful())
                .isPresent();
    }

    boolean exists(String kind, String resource) {
        return inventory.find(DeclaredKind.of(kind).orElseThrow(), resource).isPresent();
    }

    /** Returns the definition of a volume, a secret or a config that a service uses. */
    ComposeValue definition(String section, String local, ComposeValue use) {
        use.require(
                root.get(section).entries().containsKey(local),
                "names '%s', which is not among the file's %s.".formatted(local, section));
        return root.get(section).get(local);
    }

    /** Declares a volume. Only a new one gets the default size, because an existing one may have grown. */
    void declareVolume(String volume, Map<String, ComposeValue> own, ComposeValue at) {
        Map<String, Object> fields = new LinkedHashMap<>(own);
        if (!exists("volume", volume)) {
            fields.putIfAbsent(Api.CreateVolumeRequest.BYTES, defaultVolumeBytes());
        }
        declare("volume", volume, fields, at);
    }

    /** A Compose file gives no sizes, and Covey reserves a volume's whole size. So small servers get small volumes. */
    private long defaultVolumeBytes() {
        long share = inventory.largestWorkerDisk().orElse(Long.MAX_VALUE) / DEFAULT_VOLUMES_PER_DISK / GIBIBYTE;
        return Math.clamp(share, 1, MAX_DEFAULT_VOLUME_GIBIBYTES) * GIBIBYTE;
    }

    /** Notes a published port, such as {@code 53/udp}, and returns whether it is the first use of that port. */
    boolean publish(String port) {
        return published.add(port);
    }

    /** Adds a manifest, and returns whether it is the first for its resource. */
    boolean declare(String kind, String resource, Map<String, ?> fields, ComposeValue at) {
        Map<String, Object> all = new LinkedHashMap<>(fields);
        all.put("kind", kind);
        all.put("name", resource);
        return manifests.putIfAbsent(List.of(kind, resource), new ManifestReader.YamlDocument(file, at.toNode(all)))
                == null;
    }
}
