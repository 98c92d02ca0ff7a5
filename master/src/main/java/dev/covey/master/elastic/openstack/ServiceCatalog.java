package dev.covey.master.elastic.openstack;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/** The service endpoints that Keystone returns with a token. */
record ServiceCatalog(List<Endpoint> endpoints) {

    private static final Pattern VERSIONED = Pattern.compile(".*/v\\d+(\\.\\d+)?(/.*)?");

    /** A public address of a service. */
    record Endpoint(String type, String region, String url) {}

    /** Reads the {@code token} of Keystone's answer. */
    static ServiceCatalog read(JsonNode token) {
        List<Endpoint> found = new ArrayList<>();
        for (JsonNode service : token.path("catalog")) {
            for (JsonNode endpoint : service.path("endpoints")) {
                if (endpoint.path("interface").stringValue("").equals("public")) {
                    found.add(new Endpoint(
                            service.path("type").stringValue(""),
                            endpoint.path("region").stringValue(""),
                            endpoint.path("url").stringValue("")));
                }
            }
        }
        return new ServiceCatalog(List.copyOf(found));
    }

    /**
     * Returns a service's URL without a trailing slash.
     *
     * @param region empty if there is only one
     */
    String url(OpenStackService service, String region) {
        List<Endpoint> all =
                endpoints.stream().filter(e -> e.type().equals(service.type())).toList();
        List<Endpoint> fitting = all.stream()
                .filter(e -> region.isEmpty() || e.region().equals(region))
                .toList();
        Set<String> regions = new TreeSet<>(all.stream().map(Endpoint::region).toList());
        if (fitting.isEmpty()) {
            throw OpenStackProblems.missing(
                    all.isEmpty()
                            ? "The cloud does not offer %s.".formatted(service)
                            : "The cloud does not offer %s in the region '%s', only in: %s."
                                    .formatted(service, region, String.join(", ", regions)));
        }
        if (region.isEmpty() && regions.size() > 1) {
            throw OpenStackProblems.missing("The cloud offers %s in several regions. Choose one of: %s."
                    .formatted(service, String.join(", ", regions)));
        }
        return versioned(fitting.getFirst().url().replaceAll("/+$", ""), service.version());
    }

    /** Returns whether a service is offered in a region, or in any if that is empty. */
    boolean has(OpenStackService service, String region) {
        return endpoints.stream()
                .anyMatch(e -> e.type().equals(service.type())
                        && (region.isEmpty() || e.region().equals(region)));
    }

    private static String versioned(String url, String version) {
        return version.isEmpty() || VERSIONED.matcher(url).matches() ? url : url + "/" + version;
    }
}
