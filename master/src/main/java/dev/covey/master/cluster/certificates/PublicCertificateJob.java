package dev.covey.master.cluster.certificates;

import dev.covey.master.platform.command.StoreSealer;
import dev.covey.master.platform.operations.JobCommandRunner;
import dev.covey.master.platform.operations.JobContext;
import dev.covey.master.platform.operations.OperationJob;
import dev.covey.model.AcmeSettings;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.SealedSecret;
import dev.covey.pki.x509.P256Key;
import dev.covey.runtime.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Orders the masters' public certificate from an ACME server. An interrupted order starts over. */
public record PublicCertificateJob(JobCommandRunner steps, StoreSealer seals, Clock clock) implements OperationJob {

    private static final String ASK = "Request a certificate";
    private static final String PROVE = "Validate the names";
    private static final String TAKE = "Store the certificate";

    @Override
    public String type() {
        return AcmeSettings.OPERATION;
    }

    @Override
    public List<String> stages() {
        return List.of(ASK, PROVE, TAKE);
    }

    @Override
    public boolean resumable() {
        return true;
    }

    @Override
    public String run(JobContext context) throws InterruptedException {
        context.stage(ASK);
        PublicOrderHistory wanted = PublicOrderHistory.of(context.resources());
        AcmeSettings settings = wanted.settings().orElseThrow(PublicCertificateJob::notWanted);
        P256Key account = account(wanted, settings);
        AcmeClient service = new AcmeClient(settings, account);
        try {
            AcmeClient.Order order = service.order(wanted.names());
            context.stage(PROVE);
            prepare(context, order.challenges());
            order.validate();
            context.stage(TAKE);
            AcmeClient.Issued issued = order.fetchCertificate();
            PublicCertificate certificate = new PublicCertificate(
                    settings.directory(), wanted.names(), issued.chain(), sealed(issued.key()), sealed(account));
            context.step();
            steps.run(context, "certificate", new InstallPublicCertificate(certificate));
            return "valid until " + certificate.certificate().getNotAfter().toInstant();
        } finally {
            forget(context);
        }
    }

    private void prepare(JobContext context, List<AcmeClient.HttpChallenge> questions) throws InterruptedException {
        answer(
                context,
                "answers",
                questions.stream()
                        .collect(Collectors.toMap(AcmeClient.HttpChallenge::token, AcmeClient.HttpChallenge::answer)));
        ChallengeSelfCheck check = new ChallengeSelfCheck(clock);
        for (AcmeClient.HttpChallenge challenge : questions) {
            if (!check.passes(challenge)) {
                context.log("this master cannot fetch the challenge from http://%s/; requesting validation anyway"
                        .formatted(challenge.name()));
            }
        }
    }

    /** Removes the challenge responses. Leftovers are harmless, so a failure is only logged. */
    private void forget(JobContext context) throws InterruptedException {
        try {
            answer(context, "no answers", Map.of());
        } catch (ProblemException e) {
            context.log("could not remove the challenge responses: " + e.getMessage());
        }
    }

    /** Returns the account key already used with this ACME server, or a new one. */
    private P256Key account(PublicOrderHistory wanted, AcmeSettings settings) {
        Optional<SealedSecret> known = wanted.held()
                .filter(held -> held.directory().equals(settings.directory()))
                .map(PublicCertificate::account);
        return known.map(key -> P256Key.readPem(seals.open(PublicCertificate.ROW, key)))
                .orElseGet(P256Key::generate);
    }

    private SealedSecret sealed(P256Key key) {
        return seals.seal(PublicCertificate.ROW, key.pem());
    }

    private void answer(JobContext context, String step, Map<String, String> answers) throws InterruptedException {
        steps.run(context, step, new AnswerChallenges(new ChallengeAnswers(answers)));
    }

    private static ProblemException notWanted() {
        return new ProblemException(
                new Problem.Conflict("no_acme", "No ACME server is configured. Run 'covey cert acme --agree'."));
    }
}
