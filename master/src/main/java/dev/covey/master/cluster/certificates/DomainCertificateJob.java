package dev.covey.master.cluster.certificates;

import dev.covey.master.platform.command.StoreSealer;
import dev.covey.master.platform.operations.JobCommandRunner;
import dev.covey.master.platform.operations.JobContext;
import dev.covey.master.platform.operations.OperationJob;
import dev.covey.model.AcmeSettings;
import dev.covey.model.DomainSpec;
import dev.covey.model.NoStatus;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.Type;
import dev.covey.pki.x509.P256Key;
import dev.covey.pki.x509.PemCodec;
import dev.covey.runtime.time.Clock;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import org.shredzone.acme4j.toolbox.JoseUtils;

/**
 * Orders an ACME certificate for a domain of an elastic cluster. Load balancers answer any challenge for the account
 * statelessly, so challenges need not be distributed.
 */
public record DomainCertificateJob(JobCommandRunner steps, StoreSealer seals, Clock clock) implements OperationJob {

    private static final String CHECK_STAGE = "Check DNS";
    private static final String PROVE = "Validate the domain";
    private static final String TAKE = "Store the certificate";

    @Override
    public String type() {
        return DomainSpec.OPERATION;
    }

    @Override
    public List<String> stages() {
        return List.of(CHECK_STAGE, PROVE, TAKE);
    }

    @Override
    public boolean resumable() {
        return true;
    }

    @Override
    public String run(JobContext context) throws InterruptedException {
        context.stage(CHECK_STAGE);
        String id = Objects.requireNonNull(context.spec().parameters().get(DomainOrderHistory.DOMAIN));
        Resource<DomainSpec, NoStatus> domain = context.resources().require(Type.DOMAIN, id);
        AcmeSettings settings = domain.spec().acme().orElseThrow();
        DomainAccount account = DomainAccount.of(context.resources().view()).orElseThrow();
        checkReachable(domain.name(), account);
        P256Key key = P256Key.readPem(seals.open(DomainAccount.ROW, account.key()));
        AcmeClient.Order order = new AcmeClient(settings, key).order(List.of(domain.name()));
        context.stage(PROVE);
        order.validate();
        context.stage(TAKE);
        AcmeClient.Issued issued = order.fetchCertificate();
        DomainSpec.Certificate certificate = new DomainSpec.Certificate(
                issued.chain(), seals.seal(domain.key().specRow(), issued.key().pem()));
        context.step();
        steps.run(context, "certificate", new InstallDomainCertificate(id, certificate));
        return "valid until "
                + PemCodec.certificates(issued.chain()).getFirst().getNotAfter().toInstant();
    }

    /** Checks the challenge first, because ACME servers allow only a few failures per hour. */
    private void checkReachable(String name, DomainAccount account) throws InterruptedException {
        addresses(name);
        String token = "covey";
        AcmeClient.HttpChallenge challenge =
                new AcmeClient.HttpChallenge(name, token, token + "." + account.thumbprint());
        if (!new ChallengeSelfCheck(clock).passes(challenge)) {
            throw failed("http://%s/ does not reach this cluster's load balancers. Check its DNS records and port 80."
                    .formatted(name));
        }
    }

    private static void addresses(String name) {
        try {
            InetAddress.getAllByName(name);
        } catch (UnknownHostException e) {
            throw failed("'%s' has no address in DNS. Point it to the workers that 'covey loadbalancer list' shows."
                    .formatted(name));
        }
    }

    private static ProblemException failed(String why) {
        return new ProblemException(new Problem.Failed("domain_elsewhere", why));
    }

    /** Creates an ACME account key whose challenges the load balancers can answer. */
    public static DomainAccount account(StoreSealer seals) {
        P256Key key = P256Key.generate();
        return new DomainAccount(
                seals.seal(DomainAccount.ROW, key.pem()),
                Base64.getUrlEncoder().withoutPadding().encodeToString(JoseUtils.thumbprint(key.publicKey())));
    }
}
