package dev.covey.master.vpn.subscription;

import java.util.List;

/**
 * A VPN user's subscription URL and share links, all of which are secret.
 *
 * @param subscriptionUrl the URL that VPN apps poll
 * @param links the share links, one for each server entry of the user's subscription
 */
public record UserLinks(String subscriptionUrl, List<Link> links) {

    /** Copies the list. */
    public UserLinks {
        links = List.copyOf(links);
    }

    /**
     * A share link that a VPN app imports directly.
     *
     * @param route the route's name
     * @param name the inbound's name, which the user sees
     */
    public record Link(String route, String name, String link) {

        /** Omits the share link, which is secret. */
        @Override
        public String toString() {
            return "Link[" + route + ", " + name + "]";
        }
    }

    /** Shows only the number of share links. */
    @Override
    public String toString() {
        return "UserLinks[" + links.size() + "]";
    }
}
