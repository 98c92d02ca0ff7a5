package dev.covey.compose;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Finds the build of each service of a project. As on one Docker host, a service that names the image which another
 * builds runs that build.
 */
record ComposeBuilds(String project, Map<String, ComposeValue> services, ComposeSource source) {
    /** Returns the builds by the names of the services that run them. */
    Map<String, ComposeBuild> byService() {
        Map<String, ComposeBuild> builds = new LinkedHashMap<>();
        Map<String, ComposeBuild> byImage = new HashMap<>();
        services.forEach((name, service) -> {
            if (service.get("build").isSet()) {
                ComposeBuild build = ComposeBuild.of(service, source);
                builds.put(name, build);
                byImage.putIfAbsent(fullName(service.get("image").textOr(project + "-" + name)), build);
            }
        });
        services.forEach((name, service) -> Optional.ofNullable(
                        byImage.get(fullName(service.get("image").text())))
                .ifPresent(build -> builds.putIfAbsent(name, build)));
        services.forEach((name, service) -> checkPullPolicy(service.get("pull_policy"), builds.containsKey(name)));
        // Two services with one image must not get it from two places.
        services.forEach((name, service) -> {
            if (service.get("pull_policy").text().matches("build|never") && builds.containsKey(name)) {
                ComposeBuild own = builds.get(name);
                builds.replaceAll((_, build) -> build.equals(own) ? build.withoutPull() : build);
            }
        });
        return builds;
    }

    private static String fullName(String image) {
        return image.replaceFirst("^(docker\\.io/)?(library/)?", "").replaceFirst(":latest$", "");
    }

    /** The name of an image that must not be pulled may be a stranger's in the registry. */
    private static void checkPullPolicy(ComposeValue policy, boolean built) {
        if (policy.text().matches("build|never")) {
            policy.require(built, "needs 'build'. Without it, each deploy pulls the image from its registry.");
        } else if (!policy.text().matches("|always")) {
            policy.warn("is ignored: each deploy pulls the image.");
        }
    }
}
