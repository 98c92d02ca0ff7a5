package dev.covey.master.dispatch;

import dev.covey.master.rows.ObservedNode;
import dev.covey.model.EventSpec.Severity;
import dev.covey.model.Resource;
import dev.covey.runtime.control.EffectExecutor;
import dev.covey.wire.v1.FromMaster;
import dev.covey.wire.v1.Held;
import dev.covey.wire.v1.Renewal;
import dev.covey.wire.v1.Renewed;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles nodes' certificate renewal requests and records the certificates they hold. Not
 * thread-safe.
 */
final class Renewals {
    private static final Logger LOG = LoggerFactory.getLogger(Renewals.class);

    private final Room room;
    private final Mailbox mailbox;

    Renewals(Room room, Mailbox mailbox) {
        this.room = room;
        this.mailbox = mailbox;
    }

    /** Records the certificates that a node reports. */
    void held(Session session, Held held) {
        String node = session.node();
        Optional<String> name = room.member(node).map(Resource::name);
        if (name.isEmpty()) {
            return; // removed just now
        }
        Certificates.read(node, name.get(), held)
                .ifPresentOrElse(
                        shown -> room.reports().write(shown.put(node)),
                        () ->
                                session.refuse(
                                        "malformed",
                                        "Expected the report to include this node's certificate.",
                                        false,
                                        null));
    }

    /** Handles a renewal request after confirming leadership. */
    void asked(Session session, Renewal renewal) {
        room.confirmations()
                .then(
                        session.key("renewal"),
                        () -> {
                            if (session.isOpen() && room.member(session.node()).isPresent()) {
                                renew(session, renewal);
                            }
                        });
    }

    private void renew(Session session, Renewal asked) {
        room.ports()
                .issuer()
                .renew(
                        session.node(),
                        asked.getSigningRequest().toByteArray(),
                        asked.getMasterKeys())
                .whenComplete(
                        (renewed, failure) ->
                                mailbox.post(() -> renewed(session, renewed, failure)));
    }

    private void renewed(Session session, @Nullable Renewed renewed, @Nullable Throwable failure) {
        if (renewed != null) {
            session.send(FromMaster.newBuilder().setRenewed(renewed));
        } else if (failure != null) {
            String why = EffectExecutor.problem(failure).message();
            LOG.warn("cannot renew the certificate of node {}: {}", session.node(), why);
            room.event(
                    Conversation.about(
                            Severity.ALARM,
                            "certificate_refused",
                            session.node(),
                            "The certificate was not renewed. " + ObservedNode.cut(why)));
        }
    }
}
