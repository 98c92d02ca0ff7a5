package dev.covey.wire;

import com.google.protobuf.ByteString;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.StoredAt;
import dev.covey.model.cluster.nodes.NodeLink;
import dev.covey.model.json.Json;
import dev.covey.model.json.StoredJson;
import dev.covey.model.net.HostPort;
import dev.covey.wire.v1.LinkAlternatives;
import dev.covey.wire.v1.Master;
import dev.covey.wire.v1.Masters;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Encodes and decodes the signed list of masters that tells agents where to connect. */
public final class MastersList {

    /** The heading under which the cluster's CA signs the list. */
    public static final String HEADING = "masters";

    private MastersList() {}

    /** Returns the bytes to sign: the message without its signature. */
    public static byte[] content(Masters list) {
        return list.toBuilder().clearSignature().build().toByteArray();
    }

    /** Returns the list with a signature of its {@link #content}. */
    public static Masters signed(Masters list, byte[] signature) {
        return list.toBuilder().setSignature(ByteString.copyFrom(signature)).build();
    }

    /** Returns the addresses of a master's agent port, best first, skipping invalid ones. */
    public static List<HostPort> addresses(Master master) {
        return master.getAddressesList().stream().flatMap(MastersList::address).toList();
    }

    /** Returns the network link of a master that has a host among its addresses. */
    public static NodeLink link(Master master, String host) {
        return master.getAlternativesList().stream()
                .filter(other -> List.of(other.getHost(), other.getLocal(), other.getIpv6())
                        .contains(host))
                .findFirst()
                .map(other -> new NodeLink(0, other.getHost(), 0, given(other.getLocal()), given(other.getIpv6())))
                .orElseGet(() -> new NodeLink(0, host, 0));
    }

    private static Optional<String> given(String host) {
        return Optional.of(host).filter(text -> !text.isEmpty());
    }

    /** Returns the entries of {@code Master.alternatives} for a master's network links. */
    public static List<LinkAlternatives> alternatives(List<NodeLink> links) {
        return links.stream()
                .filter(link -> link.hosts().size() > 1)
                .map(link -> LinkAlternatives.newBuilder()
                        .setHost(link.address())
                        .setLocal(link.local().orElse(""))
                        .setIpv6(link.ipv6().orElse(""))
                        .build())
                .toList();
    }

    // A newer cluster may have kinds of addresses that this agent cannot connect to.
    private static Stream<HostPort> address(String text) {
        try {
            return Stream.of(HostPort.parse("address", text, 0));
        } catch (ProblemException e) {
            return Stream.empty();
        }
    }

    /** Returns the list as JSON, for the disk and for joining nodes. */
    public static String text(Masters list) {
        return Json.text(JsonForm.of(list));
    }

    /** Reads what {@link #text} wrote to a node's disk, or throws a {@link ProblemException} with the remedy. */
    public static Masters parse(String text) {
        try {
            return StoredJson.read(Json.utf8(text), JsonForm.class).list();
        } catch (ProblemException | IllegalArgumentException e) {
            throw new ProblemException(
                    new Problem.Failed(
                            "data_directory_damaged",
                            "masters.json in the data directory is damaged. Copy it from another node. On the only master, delete it."));
        }
    }

    @StoredAt("file/masters")
    private record JsonForm(long revision, List<Entry> masters, String signature) {

        static JsonForm of(Masters list) {
            String signature =
                    Base64.getEncoder().encodeToString(list.getSignature().toByteArray());
            return new JsonForm(
                    list.getRevision(),
                    list.getMastersList().stream().map(Entry::of).toList(),
                    signature);
        }

        Masters list() {
            return Masters.newBuilder()
                    .setRevision(revision)
                    .addAllMasters(masters.stream().map(Entry::master).toList())
                    .setSignature(ByteString.copyFrom(Base64.getDecoder().decode(signature)))
                    .build();
        }
    }

    private record Entry(
            String id, List<String> addresses, boolean active, String https, Optional<List<NodeLink>> links) {

        static Entry of(Master master) {
            return new Entry(
                    master.getId(),
                    master.getAddressesList(),
                    master.getActive(),
                    master.getHttps(),
                    Optional.of(master.getAlternativesList().stream()
                            .map(other -> link(master, other.getHost()))
                            .toList()));
        }

        Master master() {
            return Master.newBuilder()
                    .setId(id)
                    .addAllAddresses(addresses)
                    .setActive(active)
                    .setHttps(https)
                    .addAllAlternatives(alternatives(links.orElse(List.of())))
                    .build();
        }
    }
}
