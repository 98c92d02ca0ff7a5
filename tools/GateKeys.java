import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Collection;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Prints "KEY FILE" for each source file. The key changes with what the compiler gates read to judge
 * the file: its text, the compiled classes that it refers to, their supertypes and their packages.
 * Usage: java GateKeys.java SALT LIST CLASSES... with the files in LIST, and the folders of a build
 */
final class GateKeys {
    private static final Pattern REFERENCE = Pattern.compile("dev/covey/[A-Za-z0-9_/]+");

    /** An outermost class together with its nested classes. */
    private record Compiled(Set<String> digests, Set<String> supertypes, Set<String> references) {
        Compiled() {
            this(new TreeSet<>(), new TreeSet<>(), new TreeSet<>());
        }
    }

    /** By name, such as dev/covey/model/Key. */
    private final Map<String, Compiled> classes = new HashMap<>();

    private GateKeys() {}

    public static void main(String[] arguments) throws IOException {
        GateKeys keys = new GateKeys();
        for (String folder : List.of(arguments).subList(2, arguments.length)) {
            try (Stream<Path> files = Files.walk(Path.of(folder))) {
                for (Path file : files.filter(f -> f.toString().endsWith(".class")).toList()) {
                    keys.read(Files.readAllBytes(file));
                }
            }
        }
        for (String source : Files.readAllLines(Path.of(arguments[1]))) {
            System.out.println(keys.key(arguments[0], source) + " " + source);
        }
    }

    private void read(byte[] bytes) {
        ClassModel model = ClassFile.of().parse(bytes);
        Compiled compiled = classes.computeIfAbsent(
                outermost(model.thisClass().asInternalName()), _ -> new Compiled());
        compiled.digests().add(digest(bytes));
        Stream.concat(model.superclass().stream(), model.interfaces().stream())
                .forEach(type -> compiled.supertypes().add(outermost(type.asInternalName())));
        // Names of classes stand in a class file as text, in descriptors as well.
        compiled.references().addAll(references(new String(bytes, StandardCharsets.ISO_8859_1)));
    }

    private String key(String salt, String source) throws IOException {
        String text = Files.readString(Path.of(source));
        String name = source.replaceFirst(".*?/java/(.*)\\.java", "$1");
        Set<String> read = new TreeSet<>();
        addWithSupertypes(classes.getOrDefault(name, new Compiled()).references(), read);
        // A class that only the Javadoc names is among the imports.
        addWithSupertypes(references(text.replace('.', '/')).stream()
                .map(path -> path.replaceFirst("(/[A-Z]\\w*)/.*", "$1")).toList(), read);
        StringBuilder all = new StringBuilder(salt + source + text);
        for (String each : read) {
            all.append(classes.getOrDefault(each, new Compiled()).digests());
        }
        return digest(all.toString().getBytes(StandardCharsets.UTF_8));
    }

    private void addWithSupertypes(Collection<String> names, Set<String> read) {
        for (String name : names) {
            if (classes.containsKey(name) && read.add(name)) {
                read.add(name.substring(0, name.lastIndexOf('/')) + "/package-info");
                addWithSupertypes(classes.get(name).supertypes(), read);
            }
        }
    }

    private static List<String> references(String text) {
        return REFERENCE.matcher(text).results().map(found -> found.group()).toList();
    }

    private static String outermost(String name) {
        return name.split("\\$", 2)[0];
    }

    private static String digest(byte[] bytes) {
        try {
            return HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(bytes), 0, 16);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
    }
}
