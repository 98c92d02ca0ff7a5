package dev.covey.compose;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The ports that one deploy publishes in place of those in its files. For one thread. */
public final class PortOverrides {
    /** The variable that has them, such as {@code 8080=8081,2222=0}. */
    public static final String VARIABLE = "COVEY_PORTS";

    private static final Pattern OVERRIDE = Pattern.compile("([0-9]{1,5})=([0-9]{1,5})");

    private final Map<Integer, Integer> ports = new TreeMap<>();
    private final Set<Integer> used = new HashSet<>();
    private final List<String> malformed = new ArrayList<>();

    PortOverrides(String text) {
        for (String item : text.isBlank() ? new String[0] : text.split(",", -1)) {
            Matcher parts = OVERRIDE.matcher(item.strip());
            if (parts.matches()) {
                ports.put(Integer.parseInt(parts.group(1)), Integer.parseInt(parts.group(2)));
            } else {
                malformed.add(item.strip());
            }
        }
    }

    /** Returns the port to publish for one in the files; 0 for a free one. */
    int apply(int inFile) {
        used.add(inFile);
        return ports.getOrDefault(inFile, inFile);
    }

    /** Returns a sentence for each override that has had no effect. Call it after all ports are read. */
    List<String> mistakes() {
        return Stream.concat(
                        malformed.stream()
                                .map(
                                        "The port override '%s' must be the file's port and its replacement, such as 8080=8081."
                                                ::formatted),
                        ports.keySet().stream()
                                .filter(port -> !used.contains(port))
                                .map("Port %d cannot be overridden, because the file does not publish it."::formatted))
                .toList();
    }
}
