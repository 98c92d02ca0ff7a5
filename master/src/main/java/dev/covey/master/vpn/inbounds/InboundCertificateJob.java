package dev.covey.master.vpn.inbounds;

import dev.covey.master.cluster.certificates.acme.AcmeAccount;
import dev.covey.master.cluster.certificates.acme.AcmeClient;
import dev.covey.master.cluster.certificates.acme.ChallengeSelfCheck;
import dev.covey.master.cluster.certificates.acme.OrderBackoff;
import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.CommandPreconditions;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.master.platform.kinds.KindCommand;
import dev.covey.master.platform.kinds.ResourceChange;
import dev.covey.master.platform.operations.JobCommandRunner;
import dev.covey.master.platform.operations.JobContext;
import dev.covey.master.platform.operations.OperationJob;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.cluster.AcmeSettings;
import dev.covey.model.cluster.StoredCertificate;
import dev.covey.model.vpn.InboundSpec;
import dev.covey.model.vpn.InboundStatus;
import dev.covey.model.vpn.InboundTls;
import dev.covey.model.vpn.VpnKinds;
import dev.covey.pki.x509.P256Key;
import dev.covey.pki.x509.PemCodec;
import dev.covey.runtime.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Orders an inbound's certificate. The inbound's worker answers ACME challenges on port 80 only while the order runs.
 * An interrupted order starts over.
 */
public record InboundCertificateJob(JobCommandRunner steps, StoreSealer seals, Clock clock) implements OperationJob {

    private static final String CHECK = "Check the names";
    private static final String ORDER = OrderBackoff.ORDER_STAGE;

    @Override
    public String type() {
        return InboundTls.OPERATION;
    }

    @Override
    public List<String> stages() {
        return List.of(CHECK, ORDER);
    }

    @Override
    public boolean resumable() {
        return true;
    }

    @Override
    public String run(JobContext job) throws InterruptedException {
        var inbound = job.resources()
                .require(
                        VpnKinds.INBOUND,
                        job.parameters(InboundCertificateOrders.Parameters.class)
                                .inbound());
        AcmeAccount account = AcmeAccount.of(job.resources().view()).orElseThrow();
        job.stage(CHECK);
        steps.run(
                job,
                "open",
                change(inbound.id(), "open-challenge", tls -> tls.withChallengeAccount(account.thumbprint())));
        try {
            return order(job, inbound, account);
        } catch (ProblemException e) {
            steps.run(job, "close", change(inbound.id(), "close-challenge", tls -> tls.withChallengeAccount("")));
            throw e;
        }
    }

    private String order(JobContext job, Resource<InboundSpec, InboundStatus> inbound, AcmeAccount account)
            throws InterruptedException {
        List<String> names = inbound.spec().settings().tls().serverNames();
        for (String name : names) {
            if (!new ChallengeSelfCheck(clock).passes(name, account.thumbprint())) {
                throw new ProblemException(new Problem.Failed(
                        "domain_elsewhere",
                        "http://%s/ does not reach Covey on the inbound's worker. Check its DNS records and port 80."
                                .formatted(name)));
            }
        }
        job.stage(ORDER);
        AcmeSettings acme = inbound.spec().tls().flatMap(InboundTls::acme).orElseThrow();
        AcmeClient.Issued issued =
                new AcmeClient(acme, P256Key.readPem(seals.open(AcmeAccount.ROW, account.key()))).order(names);
        var certificate = new StoredCertificate(
                issued.chain(), seals.seal(inbound.key().specRow(), issued.key().pem()));
        steps.run(
                job,
                "certificate",
                change(
                        inbound.id(),
                        "take-certificate",
                        tls -> new InboundTls(tls.acme(), Optional.of(certificate), false, acme.directory(), "")));
        return "valid until "
                + PemCodec.certificates(issued.chain()).getFirst().getNotAfter().toInstant();
    }

    private Command change(String id, String verb, UnaryOperator<InboundTls> edit) {
        return new KindCommand(VpnKinds.INBOUND, verb, context -> {
            var old = context.resources().require(VpnKinds.INBOUND, id);
            InboundTls tls = old.spec()
                    .tls()
                    .filter(held -> held.acme().isPresent())
                    .orElseThrow(() -> CommandPreconditions.conflict(
                            "own_certificate", "The inbound was given another certificate meanwhile."));
            InboundSpec next = old.spec().withTls(edit.apply(tls));
            ResourceChange change = new ResourceChange(old.key(), context, context.newTransaction());
            change.builder().update(old, old.meta().next(), next);
            if (!next.certificate().equals(tls.certificate())) {
                new InboundKeys(seals).share(next, change);
            }
            return change.plan("name " + old.name());
        });
    }
}
