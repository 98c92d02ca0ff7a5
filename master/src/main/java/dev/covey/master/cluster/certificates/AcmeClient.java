package dev.covey.master.cluster.certificates;

import dev.covey.model.AcmeSettings;
import dev.covey.model.ProblemException;
import dev.covey.pki.x509.P256Key;
import dev.covey.pki.x509.PemCodec;
import java.security.KeyPair;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.shredzone.acme4j.AccountBuilder;
import org.shredzone.acme4j.Authorization;
import org.shredzone.acme4j.Problem;
import org.shredzone.acme4j.Session;
import org.shredzone.acme4j.Status;
import org.shredzone.acme4j.challenge.Http01Challenge;
import org.shredzone.acme4j.exception.AcmeException;

/** Orders certificates from an ACME server with one account. Blocks; for one thread. */
final class AcmeClient {

    /** Timeout for each step on the ACME server. */
    private static final Duration STEP_TIMEOUT = Duration.ofMinutes(3);

    private static final Duration ANSWERED_WITHIN = Duration.ofSeconds(30);

    private final AcmeSettings settings;
    private final P256Key account;

    AcmeClient(AcmeSettings settings, P256Key account) {
        this.settings = settings;
        this.account = account;
    }

    /** An issued certificate chain in PEM, with its private key. */
    record Issued(String chain, P256Key key) {}

    /** An HTTP-01 challenge: the domain name, the token and the expected response. */
    record HttpChallenge(String name, String token, String answer) {}

    /** Creates a certificate order for these domain names. */
    Order order(List<String> names) {
        try {
            Session session = new Session(settings.directory());
            session.networkSettings().setTimeout(ANSWERED_WITHIN);
            AccountBuilder builder = new AccountBuilder();
            if (!settings.email().isEmpty()) {
                builder.addEmail(settings.email());
            }
            var order = builder.agreeToTermsOfService()
                    .useKeyPair(pair(account))
                    .create(session)
                    .newOrder()
                    .domains(names)
                    .create();
            return new Order(order);
        } catch (AcmeException | IllegalArgumentException e) {
            throw failed("to accept the order", String.valueOf(e.getMessage()));
        }
    }

    private static KeyPair pair(P256Key key) {
        return new KeyPair(key.publicKey(), key.privateKey());
    }

    /** An order in progress. */
    final class Order {
        private final org.shredzone.acme4j.Order order;
        private final List<HttpChallenge> challenges = new ArrayList<>();
        private final List<Authorization> open = new ArrayList<>();

        private Order(org.shredzone.acme4j.Order order) {
            this.order = order;
            for (Authorization each : order.getAuthorizations()) {
                if (each.getStatus() == Status.PENDING) {
                    Http01Challenge challenge = challenge(each);
                    challenges.add(new HttpChallenge(
                            each.getIdentifier().getDomain(), challenge.getToken(), challenge.getAuthorization()));
                    open.add(each);
                }
            }
        }

        private Http01Challenge challenge(Authorization authorization) {
            return authorization
                    .findChallenge(Http01Challenge.class)
                    .orElseThrow(() -> failed(
                            "to offer an HTTP-01 challenge",
                            "it offers none for "
                                    + authorization.getIdentifier().getDomain()));
        }

        /** Returns the challenges that must be served before {@link #validate()} is called. */
        List<HttpChallenge> challenges() {
            return challenges;
        }

        /** Triggers the challenges and waits for the ACME server to validate them. */
        void validate() throws InterruptedException {
            try {
                for (Authorization each : open) {
                    challenge(each).trigger();
                }
                for (Authorization each : open) {
                    if (each.waitForCompletion(STEP_TIMEOUT) != Status.VALID) {
                        throw failed(
                                "to get an answer at http://%s/"
                                        .formatted(each.getIdentifier().getDomain()),
                                challenge(each)
                                                .getError()
                                                .map(AcmeClient::detail)
                                                .orElse("no answer")
                                        + " Port 80 of that host must be reachable from the ACME"
                                        + " server");
                    }
                }
            } catch (AcmeException e) {
                throw failed("to validate the domain names", String.valueOf(e.getMessage()));
            }
        }

        /** Gets the certificate. */
        Issued fetchCertificate() throws InterruptedException {
            P256Key key = P256Key.generate();
            try {
                order.execute(pair(key));
                if (order.waitForCompletion(STEP_TIMEOUT) != Status.VALID) {
                    throw failed(
                            "to issue the certificate",
                            order.getError().map(AcmeClient::detail).orElse("no"));
                }
                return new Issued(PemCodec.text(order.getCertificate().getCertificateChain()), key);
            } catch (AcmeException e) {
                throw failed("to issue the certificate", String.valueOf(e.getMessage()));
            }
        }
    }

    private static String detail(Problem problem) {
        return problem.getDetail().orElseGet(problem::toString);
    }

    private ProblemException failed(String what, String why) {
        return new ProblemException(new dev.covey.model.Problem.Failed(
                "acme_failed", "The ACME server %s failed %s: %s.".formatted(settings.directory(), what, why)));
    }
}
