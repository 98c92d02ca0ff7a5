package dev.covey.master.api.resource;

import dev.covey.master.api.door.Call;
import dev.covey.master.api.http.Response;
import dev.covey.master.command.Seals;
import dev.covey.master.command.fleet.LinkCluster;
import dev.covey.master.fleet.Contact;
import dev.covey.master.fleet.RemoteClient;
import dev.covey.master.fleet.Sight;
import dev.covey.master.fleet.Sights;
import dev.covey.model.FieldChecks;
import dev.covey.model.HostPort;
import dev.covey.model.NodePorts;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.pki.token.BearerTokens;
import dev.covey.runtime.ids.IdGenerator;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Links an existing cluster ({@code POST /v1/clusters} with {@code link}) after checking that it
 * responds.
 */
public final class Linking {

    private static final int MOST_ADDRESSES = 8;

    private final Desk desk;
    private final RemoteClient client;
    private final Sights sights;
    private final Seals seals;
    private final IdGenerator ids;

    /** Creates the handler. */
    public Linking(Desk desk, RemoteClient client, Sights sights, Seals seals, IdGenerator ids) {
        this.desk = desk;
        this.client = client;
        this.sights = sights;
        this.seals = seals;
        this.ids = ids;
    }

    Response link(Call call) {
        var body = call.body(LinkClusterRequest.class);
        String name = body.name().orElse("");
        var link = body.link().orElseThrow(Linking::missing);
        Contact contact = contact(link);
        if (!name.isEmpty()) {
            FieldChecks.name("name", name);
        }
        Sight sight = client.look(contact);
        Response response =
                desk.accept(
                        call,
                        new LinkCluster(
                                ids.id(),
                                sight.cluster(),
                                name.isEmpty() ? sight.name() : name,
                                contact.addresses(),
                                contact.caDigest(),
                                contact.token(),
                                seals));
        sights.seen(sight.cluster(), sight);
        return response;
    }

    private static Contact contact(RemoteAccessRequest link) {
        List<String> addresses = new ArrayList<>(List.of(link.address()));
        addresses.addAll(link.otherAddresses().orElse(List.of()));
        FieldChecks.maxCount("link.otherAddresses", addresses.size() - 1, MOST_ADDRESSES - 1);
        String digest = link.caDigest().toLowerCase(Locale.ROOT).replaceFirst("^sha256:", "");
        FieldChecks.that(
                digest.matches("[0-9a-f]{64}"),
                "link.caDigest",
                "sha256: and 64 hexadecimal digits, as 'covey cluster show' prints it there",
                digest);
        String token = link.token();
        if (!BearerTokens.isApi(token)) {
            throw new ProblemException(
                    new Problem.Invalid(
                            "link.token",
                            "an API token, as 'covey token create' prints it there",
                            "something else"));
        }
        return new Contact(addresses.stream().map(Linking::endpoint).toList(), digest, token);
    }

    private static HostPort endpoint(String address) {
        String plain = address.replaceFirst("^https://", "").replaceFirst("/$", "");
        return HostPort.parse("link.address", plain, NodePorts.at(NodePorts.DEFAULT_BASE).https());
    }

    private static ProblemException missing() {
        return new ProblemException(
                new Problem.Invalid("link", "given, or server for a new cluster", "missing"));
    }

    /** The request to link the cluster. */
    record LinkClusterRequest(Optional<String> name, Optional<RemoteAccessRequest> link) {}

    /** The remote access in a request. */
    record RemoteAccessRequest(
            String address, Optional<List<String>> otherAddresses, String caDigest, String token) {}
}
