package dev.covey.master.cluster.certificates.acme;

import dev.covey.master.platform.outbound.OutboundException;
import dev.covey.master.platform.outbound.OutboundPolicy;
import dev.covey.model.ProblemException;
import dev.covey.model.cluster.AcmeSettings;
import dev.covey.model.net.HostLiterals;
import dev.covey.pki.x509.P256Key;
import dev.covey.pki.x509.PemCodec;
import java.io.IOException;
import java.net.Proxy;
import java.net.ProxySelector;
import java.net.SocketAddress;
import java.net.URI;
import java.security.KeyPair;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import org.shredzone.acme4j.Account;
import org.shredzone.acme4j.AccountBuilder;
import org.shredzone.acme4j.Authorization;
import org.shredzone.acme4j.Identifier;
import org.shredzone.acme4j.Order;
import org.shredzone.acme4j.OrderBuilder;
import org.shredzone.acme4j.Problem;
import org.shredzone.acme4j.Session;
import org.shredzone.acme4j.Status;
import org.shredzone.acme4j.challenge.Http01Challenge;
import org.shredzone.acme4j.exception.AcmeException;
import org.shredzone.acme4j.toolbox.JoseUtils;

/**
 * Orders certificates from an ACME server with one account. Port 80 of each name must answer any HTTP-01 token with the
 * token, a dot and the account's {@link #thumbprint} (RFC 8555, 8.3). Blocks for minutes; for one thread.
 */
public final class AcmeClient {

    /** Timeout for each step on the ACME server. */
    private static final Duration STEP_TIMEOUT = Duration.ofMinutes(3);

    private static final Duration ANSWERED_WITHIN = Duration.ofSeconds(30);

    /** Let's Encrypt certifies IP addresses only with this profile. */
    private static final String ADDRESS_PROFILE = "shortlived";

    private final AcmeSettings settings;
    private final P256Key account;

    /** Creates a client; the first order registers the account. */
    public AcmeClient(AcmeSettings settings, P256Key account) {
        this.settings = settings;
        this.account = account;
    }

    /** An issued certificate chain in PEM, with its private key. */
    public record Issued(String chain, P256Key key) {}

    /** Returns the thumbprint of an account's key (RFC 7638). */
    public static String thumbprint(P256Key account) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(JoseUtils.thumbprint(account.publicKey()));
    }

    /** Lets the server validate one host, which it remembers for the next order. Throws if that fails. */
    void prove(String name) throws InterruptedException {
        validate(place(List.of(name)));
    }

    /** Orders a certificate for these DNS names and IP addresses, with a new key. */
    public Issued order(List<String> names) throws InterruptedException {
        Order order = place(names);
        validate(order);
        return fetch(order);
    }

    private Order place(List<String> names) {
        try {
            URI directory = URI.create(settings.directory());
            Session session = new Session(directory, new RetryingProvider(new Session(directory).provider()));
            session.networkSettings().setTimeout(ANSWERED_WITHIN);
            session.networkSettings().setProxySelector(new CheckingSelector());
            AccountBuilder builder =
                    new AccountBuilder().agreeToTermsOfService().useKeyPair(pair(account));
            String email = settings.email();
            Account registered = (email.isEmpty() ? builder : builder.addEmail(email)).create(session);
            // An earlier order may have registered the account without this address.
            if (!email.isEmpty() && !registered.getContacts().contains(URI.create("mailto:" + email))) {
                registered.modify().addEmail(email).commit();
            }
            OrderBuilder order = registered.newOrder();
            names.forEach(name -> order.identifier(
                    HostLiterals.parse(name).map(Identifier::ip).orElseGet(() -> Identifier.dns(name))));
            if (names.stream().anyMatch(HostLiterals::isAddress)
                    && session.getMetadata().isProfileAllowed(ADDRESS_PROFILE)) {
                order.profile(ADDRESS_PROFILE);
            }
            return order.create();
        } catch (AcmeException | IllegalArgumentException e) {
            throw failed("to accept the order", reason(e));
        }
    }

    private void validate(Order order) throws InterruptedException {
        List<Authorization> open = order.getAuthorizations().stream()
                .filter(each -> each.getStatus() == Status.PENDING)
                .toList();
        try {
            for (Authorization each : open) {
                challenge(each).trigger();
            }
            for (Authorization each : open) {
                if (each.waitForCompletion(STEP_TIMEOUT) != Status.VALID) {
                    throw failed(
                            "to get an answer at http://%s/"
                                    .formatted(each.getIdentifier().getValue()),
                            challenge(each).getError().map(AcmeClient::detail).orElse("no answer")
                                    + " Port 80 of that host must be reachable from the ACME server");
                }
            }
        } catch (AcmeException e) {
            throw failed("to validate the domain names", reason(e));
        }
    }

    private Http01Challenge challenge(Authorization authorization) {
        return authorization
                .findChallenge(Http01Challenge.class)
                .orElseThrow(() -> failed(
                        "to offer an HTTP-01 challenge",
                        "it offers none for " + authorization.getIdentifier().getValue()));
    }

    private Issued fetch(Order order) throws InterruptedException {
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
            throw failed("to issue the certificate", reason(e));
        }
    }

    /** The library has an HTTP client of its own, which asks this before each request and each redirect. */
    private final class CheckingSelector extends ProxySelector {

        @Override
        public List<Proxy> select(URI url) {
            OutboundPolicy.ADMINISTRATOR.objection(url.getHost()).ifPresent(why -> {
                throw failed("to name a usable address", why);
            });
            return List.of(Proxy.NO_PROXY);
        }

        @Override
        public void connectFailed(URI url, SocketAddress proxy, IOException failure) {}
    }

    private static KeyPair pair(P256Key key) {
        return new KeyPair(key.publicKey(), key.privateKey());
    }

    private static String reason(Exception failure) {
        return String.valueOf(
                (failure.getCause() instanceof OutboundException network ? network : failure).getMessage());
    }

    private static String detail(Problem problem) {
        return problem.getDetail().orElseGet(problem::toString);
    }

    private ProblemException failed(String what, String why) {
        return new ProblemException(new dev.covey.model.Problem.Failed(
                "acme_failed", "The ACME server %s failed %s: %s.".formatted(settings.directory(), what, why)));
    }
}
