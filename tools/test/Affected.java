import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Prints the test classes that a change can affect: those that refer to a changed class, directly
 * or through others, as the compiled classes of all modules say. A change to anything else of a
 * module, such as a resource, counts as a change to all of its classes.
 * Usage: java Affected.java ROOT FILE... with the names of files as git gives them
 */
final class Affected {
    private static final Pattern SOURCE =
            Pattern.compile("[a-z0-9]+/src/(?:main|test)/java/(.+)\\.java");
    private static final Pattern REFERENCE = Pattern.compile("dev/covey/[A-Za-z0-9_/]+");

    /** The module of each class, by the name of its outermost class, such as dev/covey/model/Key. */
    private final Map<String, String> modules = new HashMap<>();

    private final Map<String, Set<String>> users = new HashMap<>();
    private final Set<String> tests = new TreeSet<>();

    private Affected() {}

    public static void main(String[] arguments) throws IOException {
        Path root = Path.of(arguments[0]);
        Affected affected = new Affected();
        try (Stream<Path> modules = Files.list(root)) {
            for (Path module : modules.filter(m -> Files.exists(m.resolve("pom.xml"))).toList()) {
                affected.read(module, "target/classes");
                affected.read(module, "target/test-classes");
            }
        }
        affected.by(List.of(arguments).subList(1, arguments.length))
                .forEach(test -> System.out.println(test.replace('/', '.')));
    }

    private void read(Path module, String folder) throws IOException {
        Path classes = module.resolve(folder);
        if (!Files.isDirectory(classes)) {
            return;
        }
        try (Stream<Path> files = Files.walk(classes)) {
            files.filter(file -> file.toString().endsWith(".class"))
                    .forEach(file -> read(module, folder, classes.relativize(file), file));
        }
    }

    private void read(Path module, String folder, Path relative, Path file) {
        String name = relative.toString().replaceFirst("(\\$.*)?\\.class$", "");
        modules.put(name, String.valueOf(module.getFileName()));
        if (folder.endsWith("test-classes") && name.endsWith("Test")) {
            tests.add(name);
        }
        try {
            // Names of classes stand in a class file as text, in descriptors as well.
            String text = new String(Files.readAllBytes(file), StandardCharsets.ISO_8859_1);
            Matcher references = REFERENCE.matcher(text);
            while (references.find()) {
                users.computeIfAbsent(references.group(), _ -> new HashSet<>()).add(name);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Set<String> by(List<String> files) {
        Set<String> reached = new HashSet<>();
        Deque<String> next = new ArrayDeque<>();
        for (String file : files) {
            Matcher source = SOURCE.matcher(file);
            if (source.matches()) {
                next.add(source.group(1));
            } else {
                String module = file.substring(0, Math.max(0, file.indexOf('/')));
                modules.forEach((name, of) -> { if (of.equals(module)) next.add(name); });
            }
        }
        while (!next.isEmpty()) {
            String name = next.remove();
            if (reached.add(name)) {
                next.addAll(users.getOrDefault(name, Set.of()));
            }
        }
        Set<String> affected = new TreeSet<>(tests);
        affected.retainAll(reached);
        return affected;
    }
}
