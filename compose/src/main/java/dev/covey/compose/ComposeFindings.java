package dev.covey.compose;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Collects the errors and warnings of a project, each once, so that one run reports them all. For one thread. */
final class ComposeFindings {

    private static final int MAX_KEPT = 200;

    private final Map<String, String> errors = new LinkedHashMap<>();
    private final Map<String, String> warnings = new LinkedHashMap<>();

    /** Adds an error, unless there is one about the same subject. */
    void error(String subject, String message) {
        add(errors, subject, message);
    }

    /** Adds a warning, unless there is one about the same subject. */
    void warn(String subject, String message) {
        add(warnings, subject, message);
    }

    private static void add(Map<String, String> all, String subject, String message) {
        if (all.size() < MAX_KEPT) {
            all.putIfAbsent(subject, message);
        }
    }

    List<String> errors() {
        return List.copyOf(errors.values());
    }

    List<String> warnings() {
        return List.copyOf(warnings.values());
    }
}
