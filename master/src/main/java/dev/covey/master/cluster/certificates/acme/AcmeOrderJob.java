package dev.covey.master.cluster.certificates.acme;

import dev.covey.master.platform.command.Command;
import dev.covey.master.platform.command.StoreSealer;
import dev.covey.master.platform.operations.JobCommandRunner;
import dev.covey.master.platform.operations.JobContext;
import dev.covey.master.platform.operations.OperationJob;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.SealedSecret;
import dev.covey.model.cluster.AcmeSettings;
import dev.covey.model.elastic.DomainSpec;
import dev.covey.pki.x509.P256Key;
import dev.covey.pki.x509.PemCodec;
import dev.covey.runtime.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Orders a certificate with the cluster's ACME account. An interrupted order starts over.
 *
 * @param type {@link AcmeSettings#OPERATION} for the masters, {@link DomainSpec#OPERATION} for a domain
 */
public record AcmeOrderJob(
        String type, Function<JobContext, Target> targets, JobCommandRunner steps, StoreSealer seals, Clock clock)
        implements OperationJob {

    private static final String CHECK = "Check the names";
    private static final String ORDER = OrderBackoff.ORDER_STAGE;
    private static final String STORE = "Store the certificate";

    /**
     * What to order, and where it goes.
     *
     * @param isHeld whether the present certificate is good for these names, so that none is ordered
     * @param keyRow the row that the certificate's key is sealed for
     * @param unanswered receives a name that fails the self-check
     * @param install makes the command that stores a chain and its key
     */
    public record Target(
            AcmeSettings settings,
            PublicNames names,
            Predicate<List<String>> isHeld,
            String keyRow,
            Consumer<String> unanswered,
            BiFunction<String, SealedSecret, Command> install) {}

    @Override
    public List<String> stages() {
        return List.of(CHECK, ORDER, STORE);
    }

    @Override
    public boolean resumable() {
        return true;
    }

    @Override
    public String run(JobContext context) throws InterruptedException {
        context.stage(CHECK);
        Target target = targets.apply(context);
        AcmeAccount account = AcmeAccount.of(context.resources().view()).orElseThrow();
        for (String name : target.names().required()) {
            if (!new ChallengeSelfCheck(clock).passes(name, account.thumbprint())) {
                target.unanswered().accept(name);
            }
        }
        context.stage(ORDER);
        P256Key accountKey = P256Key.readPem(seals.open(AcmeAccount.ROW, account.key()));
        AcmeClient client = new AcmeClient(target.settings(), accountKey);
        List<String> names = new ArrayList<>(target.names().required());
        for (String name : target.names().optional()) {
            try {
                client.prove(name);
                names.add(name);
            } catch (ProblemException e) {
                context.log("The certificate will lack %s. %s".formatted(name, e.getMessage()));
            }
        }
        if (target.isHeld().test(names)) {
            return "the certificate stays as it is";
        }
        AcmeClient.Issued issued = client.order(names);
        context.stage(STORE);
        SealedSecret key = seals.seal(target.keyRow(), issued.key().pem());
        steps.run(context, "certificate", target.install().apply(issued.chain(), key));
        return "valid until "
                + PemCodec.certificates(issued.chain()).getFirst().getNotAfter().toInstant();
    }

    /** Returns the target for the masters' own certificate. */
    public static Target masters(JobContext context, Instant now) {
        PublicOrderHistory wanted = PublicOrderHistory.of(context.resources());
        AcmeSettings settings = wanted.settings()
                .orElseThrow(() -> new ProblemException(new Problem.Conflict(
                        "no_acme", "No ACME server is configured. Run 'covey cert acme --agree'.")));
        return new Target(
                settings,
                wanted.namesToOrder(now),
                names -> wanted.current()
                        .filter(held -> names.stream().allMatch(held::covers) && now.isBefore(held.renewal()))
                        .isPresent(),
                PublicCertificate.ROW,
                name -> context.log("this master cannot fetch a challenge from http://%s/; requesting validation anyway"
                        .formatted(name)),
                (chain, key) -> new InstallPublicCertificate(new PublicCertificate(
                        settings.directory(), wanted.names().all(), chain, key)));
    }
}
