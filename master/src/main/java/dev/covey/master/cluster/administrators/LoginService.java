package dev.covey.master.cluster.administrators;

import dev.covey.master.platform.api.StoreReader;
import dev.covey.master.platform.auth.FailedLoginAudit;
import dev.covey.master.platform.auth.ForwardedHeaders;
import dev.covey.master.platform.auth.LoginThrottle;
import dev.covey.master.platform.auth.PasswordHashingPool;
import dev.covey.master.platform.http.ApiRequest;
import dev.covey.model.DisplayNames;
import dev.covey.model.NoStatus;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.Sha256Digests;
import dev.covey.model.cluster.CoreKinds;
import dev.covey.model.cluster.access.AdminSpec;
import dev.covey.pki.password.PasswordHasher;
import dev.covey.pki.password.PasswordPolicy;
import dev.covey.runtime.net.ClientNetwork;
import dev.covey.runtime.resource.Resources;
import dev.covey.runtime.time.Clock;
import java.util.Optional;
import java.util.function.Consumer;

/** Verifies and hashes administrators' passwords, throttled against guessing. Thread-safe; blocks. */
public final class LoginService {

    private static final ClientNetwork EVERY_NETWORK = new ClientNetwork("all");

    private final StoreReader reader;
    private final PasswordHasher passwords;
    private final TotpCodes codes;
    private final LoginThrottle throttle;
    private final LoginThrottle codeGuesses;
    private final PasswordHashingPool pool;
    private final FailedLoginAudit audit;
    private final Consumer<String> loggedIn;

    /**
     * Creates the service.
     *
     * @param loggedIn called with the name of each administrator who logs in
     */
    public LoginService(
            StoreReader reader,
            PasswordHasher passwords,
            TotpCodes codes,
            Clock clock,
            PasswordHashingPool pool,
            FailedLoginAudit audit,
            Consumer<String> loggedIn) {
        this.reader = reader;
        this.passwords = passwords;
        this.codes = codes;
        this.throttle = new LoginThrottle(clock);
        this.codeGuesses = LoginThrottle.forCodes(clock);
        this.pool = pool;
        this.audit = audit;
        this.loggedIn = loggedIn;
    }

    /** Returns the administrator with these credentials. A wrong name takes as long as a wrong password. */
    Resource<AdminSpec, NoStatus> check(ApiRequest request, String name, String password) {
        // One form, so that another spelling of a name does not get attempts of its own.
        String normalized = DisplayNames.normalized(name);
        String key = DisplayNames.prefix(normalized, DisplayNames.MAX_LENGTH);
        // An outdated copy would count a right password as a failed guess.
        Resources current = reader.requireFresh();
        ClientNetwork network = ClientNetwork.of(ForwardedHeaders.origin(request, current));
        Optional<Resource<AdminSpec, NoStatus>> admin = current.named(CoreKinds.ADMIN, key)
                .filter(found -> key.equals(normalized) && found.spec().oidc().isEmpty());
        try {
            throttle.check(key, network);
            return pool.run(network, throttle.rank(key, network), () -> verify(key, network, admin, password));
        } catch (ProblemException e) {
            audit.record(network, admin.map(Resource::name));
            throw e;
        }
    }

    private Resource<AdminSpec, NoStatus> verify(
            String key, ClientNetwork network, Optional<Resource<AdminSpec, NoStatus>> admin, String password) {
        // Guesses that were sent at the same time have all passed the first check.
        throttle.check(key, network);
        boolean right = admin.map(a -> passwords.verify(password, a.spec().passwordHash()))
                .orElseGet(() -> passwords.verifyDummy(password));
        if (!right) {
            throttle.failed(key, network);
            throw new ProblemException(new Problem.Unauthenticated("Wrong name or password."));
        }
        throttle.succeeded(key, network);
        return admin.orElseThrow();
    }

    /** Validates a new password and returns its hash. */
    String hash(String password) {
        PasswordPolicy.check(password);
        return pool.run(() -> passwords.hash(password));
    }

    /**
     * Checks the code of an administrator whose password is right, and returns their second factor with that code used
     * up; empty if they have none. Guesses count for the account from all networks, because they need the password.
     */
    Optional<AdminSpec.Totp> checkCode(ApiRequest request, Resource<AdminSpec, NoStatus> admin, Optional<String> code) {
        if (admin.spec().totp().isEmpty()) {
            return Optional.empty();
        }
        String given = code.filter(text -> !text.isBlank())
                .orElseThrow(() -> new ProblemException(new Problem.Forbidden(
                        "totp_required", "Enter the code from your authenticator app, or a recovery code.")));
        // Only a new second factor starts a new count. Whoever guesses has the password, and may be able to change it.
        String account = admin.id() + " "
                + Sha256Digests.hex(admin.spec().totp().orElseThrow().key().box());
        // Guesses that are sent at the same time must not all pass the throttle.
        synchronized (codeGuesses) {
            codeGuesses.check(account, EVERY_NETWORK);
            Optional<AdminSpec.Totp> used = codes.use(admin, given);
            if (used.isPresent()) {
                codeGuesses.succeeded(account, EVERY_NETWORK);
                return used;
            }
            codeGuesses.failed(account, EVERY_NETWORK);
        }
        audit.record(ClientNetwork.of(ForwardedHeaders.origin(request, reader.local())), Optional.of(admin.name()));
        throw TotpCodes.wrongCode();
    }

    void loggedIn(String name) {
        loggedIn.accept(name);
    }
}
