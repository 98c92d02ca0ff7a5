package dev.covey.model.cluster.nodes;

import dev.covey.model.FieldChecks;
import java.util.List;

/** Checks the folders of a worker that an administrator lets containers mount. */
public final class AllowedFolders {

    private static final String FIELD = "hostFolders";
    private static final int MAX_FOLDERS = 32;

    /** Whoever writes there is root on the worker, or has the cluster's keys. */
    private static final String SYSTEM =
            "/var(/lib)?|/(bin|boot|dev|etc|lib\\w*|proc|root|run|sbin|sys|usr|var/(run|spool|lib/(covey|docker|containers)))(/.*)?";

    private AllowedFolders() {}

    /** Returns them as they are stored, or refuses them. */
    public static List<String> checked(List<String> folders) {
        List<String> plain = folders.stream()
                .map(folder -> folder.replaceFirst("(?<=.)/+$", ""))
                .distinct()
                .sorted()
                .toList();
        FieldChecks.maxCount(FIELD, plain.size(), MAX_FOLDERS);
        plain.forEach(folder -> FieldChecks.that(
                isPlain(folder) && !folder.matches(SYSTEM),
                FIELD,
                "absolute paths outside the system's directories, such as /mnt/media",
                folder));
        return plain;
    }

    /** Returns whether a path is absolute, and has neither dots for a directory nor a colon. */
    public static boolean isPlain(String path) {
        return path.length() <= 1024 && path.matches("(/[^/:\\p{Cc}]+)+") && !(path + "/").matches(".*/\\.\\.?/.*");
    }
}
