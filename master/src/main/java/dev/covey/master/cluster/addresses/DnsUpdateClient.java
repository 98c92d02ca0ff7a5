package dev.covey.master.cluster.addresses;

import dev.covey.master.platform.outbound.OutboundException;
import dev.covey.master.platform.outbound.OutboundPolicy;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.net.DnsName;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.xbill.DNS.AAAARecord;
import org.xbill.DNS.ARecord;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.TSIG;
import org.xbill.DNS.TSIGRecord;
import org.xbill.DNS.TXTRecord;
import org.xbill.DNS.TextParseException;
import org.xbill.DNS.Type;
import org.xbill.DNS.Update;

/** Sends dynamic updates for one name to a DNS server over TCP. Blocks; for one thread. */
final class DnsUpdateClient {

    /** Short, because clients keep connecting to a lost master for this long. */
    static final int TTL_SECONDS = 30;

    private static final Duration LONGEST = Duration.ofSeconds(5);

    /** The label of the fencing TXT record, separate so that other TXT records are untouched. */
    private static final String MARK = "_covey";

    private final DnsName settings;
    private final String secret;

    DnsUpdateClient(DnsName settings, String secret) {
        this.settings = settings;
        this.secret = secret;
    }

    /**
     * The current state on the DNS server.
     *
     * @param zone the zone containing the name
     * @param marks fencing TXT values of the last update, in zone file syntax
     */
    record Found(Name zone, List<String> marks) {}

    /** Looks up the zone and the fencing record, which also verifies the key. */
    Found find() {
        Message answer = ask(Message.newQuery(question(name(""), Type.SOA)));
        Name zone = Stream.of(Section.ANSWER, Section.AUTHORITY)
                .flatMap(section -> answer.getSection(section).stream())
                .filter(record -> record.getType() == Type.SOA)
                .map(Record::getName)
                .findFirst()
                .orElseThrow(() -> failed("it has no zone with that name"));
        List<String> marks = ask(Message.newQuery(question(name(MARK), Type.TXT))).getSection(Section.ANSWER).stream()
                .filter(record -> record.getType() == Type.TXT)
                .map(Record::rdataToString)
                .toList();
        return new Found(zone, marks);
    }

    /** Replaces the name's addresses, unless the fencing record has changed since the lookup. */
    void replace(Found found, List<String> addresses, String mark) {
        Name name = name("");
        Update update = new Update(found.zone());
        if (found.marks().isEmpty()) {
            update.absent(name(MARK), Type.TXT);
        }
        for (String had : found.marks()) {
            present(update, had);
        }
        update.delete(name, Type.A);
        update.delete(name, Type.AAAA);
        addresses.forEach(address -> update.add(record(name, address)));
        if (addresses.isEmpty()) {
            update.delete(name(MARK), Type.TXT);
        } else {
            update.replace(new TXTRecord(name(MARK), DClass.IN, TTL_SECONDS, mark));
        }
        ask(update);
    }

    /** Makes the update conditional on this TXT value. */
    private void present(Update update, String text) {
        try {
            update.present(name(MARK), Type.TXT, text);
        } catch (IOException e) {
            throw failed("its record %s.%s was not written by Covey".formatted(MARK, settings.name()));
        }
    }

    private static Record record(Name name, String address) {
        InetAddress literal = InetAddress.ofLiteral(address);
        return literal.getAddress().length == 4
                ? new ARecord(name, DClass.IN, TTL_SECONDS, literal)
                : new AAAARecord(name, DClass.IN, TTL_SECONDS, literal);
    }

    private static Record question(Name name, int type) {
        return Record.newRecord(name, type, DClass.IN);
    }

    private Name name(String below) {
        try {
            String prefix = below.isEmpty() ? "" : below + ".";
            return Name.fromString(prefix + settings.name() + ".");
        } catch (TextParseException e) {
            throw failed("its name is too long");
        }
    }

    private Message ask(Message question) {
        try {
            InetAddress address = OutboundPolicy.ADMINISTRATOR
                    .resolve(settings.server().host())
                    .getFirst();
            SimpleResolver server = new SimpleResolver(
                    new InetSocketAddress(address, settings.server().port()));
            server.setTCP(true);
            server.setTimeout(LONGEST);
            server.setTSIGKey(key());
            Message answer = server.send(question);
            int code = answer.getRcode();
            if (code != Rcode.NOERROR && code != Rcode.NXDOMAIN) {
                throw failed(why(answer));
            }
            if (!answer.isVerified()) {
                throw failed("its answer is not signed with the key");
            }
            return answer;
        } catch (OutboundException e) {
            throw failed(String.valueOf(e.getMessage()));
        } catch (UnknownHostException e) {
            throw failed("the server's name does not resolve");
        } catch (IOException | IllegalArgumentException e) {
            throw failed(e instanceof IOException ? "it does not answer" : "the key is not in base64");
        }
    }

    private TSIG key() throws IOException {
        return new TSIG(Name.fromString(settings.algorithm() + "."), Name.fromString(settings.keyName() + "."), secret);
    }

    private static String why(Message answer) {
        TSIGRecord signature = answer.getTSIG();
        int error = signature == null ? Rcode.NOERROR : signature.getError();
        if (error != Rcode.NOERROR) {
            return "it refuses the key (%s)".formatted(Rcode.TSIGstring(error));
        }
        return switch (answer.getRcode()) {
            case Rcode.REFUSED -> "the key may not change that name there (REFUSED)";
            case Rcode.NXRRSET, Rcode.YXRRSET -> "another master has sent a newer update";
            default -> "it returned " + Rcode.string(answer.getRcode());
        };
    }

    private ProblemException failed(String why) {
        return new ProblemException(new Problem.Failed(
                "dns_failed",
                "The DNS server %s did not accept an update of '%s' with the key '%s': %s."
                        .formatted(settings.server(), settings.name(), settings.keyName(), why)));
    }
}
