package dev.covey.master.vpn.subscription.format;

import dev.covey.master.vpn.subscription.profile.ProfileEntry;
import dev.covey.master.vpn.subscription.profile.ProfileEntry.Server;
import dev.covey.model.language.MessageCatalog;
import dev.covey.model.vpn.InboundEndpoint;
import dev.covey.model.vpn.ProtocolStack;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/** Arranges a profile's entries for the formats whose apps can switch between a route's protocols and transports. */
final class FallbackGroups {

    /** The URL that apps fetch to test a server entry. With HTTPS, each test would cost the user several kilobytes. */
    static final String TEST_URL = "http://www.gstatic.com/generate_204";

    /** Apps give up a test after five seconds, so a fallback takes over within 15 seconds. */
    static final int TEST_SECONDS = 8;

    private FallbackGroups() {}

    /** Returns the servers of each group that has several, the preferred one first. */
    static Map<String, List<Server>> of(List<ProfileEntry> entries) {
        Map<String, List<Server>> groups = new LinkedHashMap<>();
        for (ProfileEntry entry : entries) {
            if (entry instanceof Server server && !server.group().isEmpty()) {
                groups.computeIfAbsent(server.group(), _ -> new ArrayList<>()).add(server);
            }
        }
        groups.values().removeIf(servers -> servers.size() < 2);
        return groups;
    }

    /** Returns the names that a user chooses from: each group, and each entry outside the groups. */
    static List<String> choices(List<ProfileEntry> entries) {
        Set<String> groups = of(entries).keySet();
        return entries.stream()
                .map(entry -> entry instanceof Server server && groups.contains(server.group())
                        ? server.group()
                        : entry.name())
                .distinct()
                .toList();
    }

    /** Leaves out XHTTP, for which sing-box refuses a whole profile. */
    static List<ProfileEntry> forSingBox(List<ProfileEntry> entries, MessageCatalog messages) {
        return without(entries, messages, to -> to.stack().transport() == ProtocolStack.Transport.XHTTP);
    }

    static List<ProfileEntry> forMihomo(List<ProfileEntry> entries, MihomoApp app, MessageCatalog messages) {
        return without(entries, messages, to -> !app.supports(to));
    }

    private static List<ProfileEntry> without(
            List<ProfileEntry> entries, MessageCatalog messages, Predicate<InboundEndpoint> unusable) {
        List<ProfileEntry> rest = entries.stream()
                .filter(entry -> !(entry instanceof Server server && unusable.test(server.target())))
                .toList();
        return rest.isEmpty() ? List.of(new ProfileEntry.Notice(messages.text("notice.otherApp"))) : rest;
    }
}
