import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;

/**
 * Prints measures of how easy a checkout is to navigate: {@code ./dev metrics [CHECKOUT]}. A path
 * is its entry points plus the types that they name directly. Former names are listed too, so that
 * older checkouts can be compared.
 */
static final Map<String, String> PATHS =
        Map.of(
                "create a user",
                "UserEndpoints CreateUser UserKind AccessController UserLimitController Updates"
                        + " AssignmentUpdater Worker VpnReconciler",
                "scale out",
                "ElasticController Reckoning ElasticReconciler Autoscaler InstancesController"
                        + " Placing AssignmentBuilder",
                "join a node",
                "JoinCommand JoinEndpoint JoinNode MembershipController QuorumController");

void main(String[] arguments) throws IOException {
    Path root = Path.of(arguments[0]).toRealPath();
    List<Path> types = find(root, "[a-z0-9]+/src/main/java/.*/[A-Z]\\w*\\.java");
    Map<String, Long> names = types.stream().collect(groupingBy(this::name, counting()));
    long oneWord = types.stream().filter(type -> name(type).matches("[A-Z][a-z0-9]*")).count();
    System.out.printf(
            "one-word names: %d of %d (%.1f %%)%nduplicate names: %d%n",
            oneWord,
            types.size(),
            100.0 * oneWord / types.size(),
            names.values().stream().filter(count -> count > 1).count());
    for (var path : new TreeMap<>(PATHS).entrySet()) {
        Set<Path> files = passed(types, List.of(path.getValue().split(" ")));
        List<Path> packages = files.stream().map(Path::getParent).distinct().toList();
        System.out.printf(
                "%s: %d files in %d packages, %d of them in master%n",
                path.getKey(),
                files.size(),
                packages.size(),
                packages.stream().filter(each -> each.startsWith(root.resolve("master"))).count());
    }
    int lines = 0;
    for (Path file : find(root, "master/src/.*/schemas.json|console/src/platform/api/(types/|agree).*")) {
        lines += Files.readAllLines(file).size();
    }
    System.out.println("hand-kept lines of API schemas and console types: " + lines);
    printLines(root);
    for (String kind : List.of("Route", "Flavor", "Keypair")) {
        String own = "(Create|Change|Delete)?" + kind + "(Kind|Spec|Status|View|Endpoints|Commands)?";
        List<Path> files = types.stream().filter(type -> name(type).matches(own)).toList();
        System.out.printf("kind %s: %d files, %d lines%n", kind, files.size(), lines(files));
    }
    for (String field : List.of("algorithm", "blockTorrents")) {
        String declaration = "(?s).*\\b(Algorithm>?|boolean|Boolean>?|String) " + field + "\\b.*";
        long files = types.stream()
                .filter(type -> type.toString().matches(".*/(model|master|cli)/src/.*"))
                .filter(type -> read(type).matches(declaration))
                .count();
        System.out.printf("field %s: declared in %d Java files%n", field, files);
    }
    List<Path> written = find(root, "([a-z0-9]+/src/main/java/.*\\.java|console/src/(?!platform/api/schema|test/).*(?<!test)\\.tsx?)");
    for (String field : List.of("drainSeconds", "tlsPort", "healthIntervalSeconds", "scaleOutThreshold")) {
        long files = written.stream().filter(file -> read(file).contains(field)).count();
        System.out.printf("field %s of an elastic cluster: named in %d hand-written files%n", field, files);
    }
}

void printLines(Path root) throws IOException {
    Map<String, List<Path>> modules = find(root, "[a-z0-9]+/src/(main|test)/java/.*\\.java").stream()
            .collect(groupingBy(file -> root.relativize(file).subpath(0, 3).toString()));
    new TreeMap<>(modules).forEach((module, files) -> System.out.printf("lines in %s: %d%n", module, lines(files)));
    System.out.println("lines of Java, without tests: " + lines(find(root, "[a-z0-9]+/src/main/java/.*\\.java")));
    List<Path> scripts = find(root, "console/(src|simulated|e2e)/.*\\.tsx?");
    System.out.println("lines of hand-written TypeScript: "
            + lines(scripts.stream().filter(file -> !file.endsWith("api/schema.ts")).toList()));
}

long lines(List<Path> files) {
    return files.stream().mapToLong(file -> read(file).lines().count()).sum();
}

String read(Path file) {
    try {
        return Files.readString(file);
    } catch (IOException e) {
        throw new UncheckedIOException(e);
    }
}

Set<Path> passed(List<Path> types, List<String> entries) throws IOException {
    Set<Path> files = new HashSet<>();
    for (Path entry : types.stream().filter(type -> entries.contains(name(type))).toList()) {
        String code = Files.readString(entry).replaceAll("(?s)/\\*.*?\\*/", "");
        Set<String> words = new HashSet<>(List.of(code.split("\\W+")));
        for (Path type : types) {
            String qualified = type.toString().replaceAll(".*/java/|\\.java", "").replace('/', '.');
            boolean neighbour = type.getParent().equals(entry.getParent());
            if (neighbour ? words.contains(name(type)) : code.contains(qualified + ";")) {
                files.add(type);
            }
        }
    }
    return files;
}

List<Path> find(Path root, String pattern) throws IOException {
    try (Stream<Path> all = Files.walk(root)) {
        return all.filter(file -> root.relativize(file).toString().matches(pattern)).toList();
    }
}

String name(Path type) {
    return type.getFileName().toString().replace(".java", "");
}
