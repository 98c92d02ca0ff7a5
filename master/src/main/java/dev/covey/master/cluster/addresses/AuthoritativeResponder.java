package dev.covey.master.cluster.addresses;

import java.io.IOException;
import java.net.InetAddress;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.xbill.DNS.AAAARecord;
import org.xbill.DNS.ARecord;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Header;
import org.xbill.DNS.Message;
import org.xbill.DNS.NSRecord;
import org.xbill.DNS.Name;
import org.xbill.DNS.OPTRecord;
import org.xbill.DNS.Opcode;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.SOARecord;
import org.xbill.DNS.Section;
import org.xbill.DNS.TextParseException;
import org.xbill.DNS.Type;

/**
 * Answers one DNS query authoritatively for the cluster's zone (RFC 1034 and 1035; negative answers RFC 2308; EDNS RFC
 * 6891). It never recurses and keeps responses minimal.
 *
 * @param serial increases whenever the records change
 */
record AuthoritativeResponder(String zone, ZoneRecords records, long serial) {

    /** Short, because clients keep connecting to a lost master for this long. */
    private static final int TTL_SECONDS = 10;

    private static final int LARGEST_OVER_UDP = 512;
    private static final int RETRY_SECONDS = 60;
    private static final int EXPIRY_SECONDS = 3600;
    private static final int BADVERS = 16;

    /**
     * Returns the response to a packet.
     *
     * @param most maximum response size in bytes
     * @return empty if the packet is not a query, to prevent reflection attacks
     */
    Optional<byte[]> answer(byte[] packet, int most) {
        Message question;
        try {
            question = new Message(packet);
        } catch (IOException | RuntimeException e) {
            return Optional.empty();
        }
        if (question.getHeader().getFlag(Flags.QR)) {
            return Optional.empty();
        }
        Message answer = begun(question);
        int code = fill(question, answer);
        answer.getHeader().setRcode(code & 0xf);
        if (question.getOPT() != null) {
            answer.addRecord(new OPTRecord(LARGEST_OVER_UDP, code >> 4, 0), Section.ADDITIONAL);
        }
        return Optional.of(answer.toWire(most));
    }

    /** Returns a truncated response, which makes the client retry over TCP. */
    static Optional<byte[]> askByTcp(byte[] packet) {
        try {
            Message question = new Message(packet);
            if (question.getHeader().getFlag(Flags.QR)) {
                return Optional.empty();
            }
            Message answer = begun(question);
            answer.getHeader().setFlag(Flags.TC);
            return Optional.of(answer.toWire());
        } catch (IOException | RuntimeException e) {
            return Optional.empty();
        }
    }

    private static Message begun(Message question) {
        Message answer = new Message(question.getHeader().getID());
        Header header = answer.getHeader();
        header.setFlag(Flags.QR);
        header.setOpcode(question.getHeader().getOpcode());
        if (question.getHeader().getFlag(Flags.RD)) {
            header.setFlag(Flags.RD);
        }
        if (question.getQuestion() != null) {
            answer.addRecord(question.getQuestion(), Section.QUESTION);
        }
        return answer;
    }

    private int fill(Message question, Message answer) {
        if (question.getHeader().getOpcode() != Opcode.QUERY) {
            return Rcode.NOTIMP;
        }
        if (question.getHeader().getCount(Section.QUESTION) != 1) {
            return Rcode.FORMERR;
        }
        if (question.getOPT() != null && question.getOPT().getVersion() != 0) {
            return BADVERS;
        }
        Record asked = question.getQuestion();
        Name apex = absolute(zone);
        boolean ours = asked.getName().subdomain(apex)
                && asked.getDClass() == DClass.IN
                && asked.getType() != Type.AXFR
                && asked.getType() != Type.IXFR;
        if (!ours) {
            return Rcode.REFUSED;
        }
        answer.getHeader().setFlag(Flags.AA);
        String name = asked.getName().toString(true).toLowerCase(Locale.ROOT);
        String label = name.equals(zone) ? "" : name.substring(0, name.length() - zone.length() - 1);
        Optional<List<String>> found = records.addresses(label);
        found.stream().flatMap(List::stream).forEach(address -> add(answer, asked, address));
        if (label.isEmpty()) {
            addApex(answer, asked, apex);
        }
        if (answer.getSection(Section.ANSWER).isEmpty()) {
            answer.addRecord(soa(apex), Section.AUTHORITY);
        }
        return found.isPresent() ? Rcode.NOERROR : Rcode.NXDOMAIN;
    }

    private static void add(Message answer, Record asked, String address) {
        InetAddress literal = InetAddress.ofLiteral(address);
        int type = literal.getAddress().length == 4 ? Type.A : Type.AAAA;
        if (asked.getType() == type) {
            Name name = asked.getName();
            answer.addRecord(
                    type == Type.A
                            ? new ARecord(name, DClass.IN, TTL_SECONDS, literal)
                            : new AAAARecord(name, DClass.IN, TTL_SECONDS, literal),
                    Section.ANSWER);
        }
    }

    private void addApex(Message answer, Record asked, Name apex) {
        if (asked.getType() == Type.SOA) {
            answer.addRecord(soa(apex), Section.ANSWER);
        }
        if (asked.getType() == Type.NS) {
            answer.addRecord(new NSRecord(apex, DClass.IN, EXPIRY_SECONDS, nameServer()), Section.ANSWER);
        }
    }

    private SOARecord soa(Name apex) {
        return new SOARecord(
                apex,
                DClass.IN,
                TTL_SECONDS,
                nameServer(),
                absolute("hostmaster." + zone),
                serial & 0xffff_ffffL,
                RETRY_SECONDS,
                RETRY_SECONDS,
                EXPIRY_SECONDS,
                TTL_SECONDS);
    }

    private Name nameServer() {
        return absolute(ZoneRecords.MASTERS + "." + zone);
    }

    private static Name absolute(String name) {
        try {
            return Name.fromString(name + ".");
        } catch (TextParseException e) {
            throw new IllegalStateException("names were checked when they were set", e);
        }
    }
}
