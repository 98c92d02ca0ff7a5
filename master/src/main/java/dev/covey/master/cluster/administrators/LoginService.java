package dev.covey.master.cluster.administrators;

import dev.covey.master.platform.api.StoreReader;
import dev.covey.master.platform.auth.FailedLoginAudit;
import dev.covey.master.platform.auth.ForwardedHeaders;
import dev.covey.master.platform.auth.LoginThrottle;
import dev.covey.master.platform.auth.PasswordHashingPool;
import dev.covey.master.platform.command.CommandActor;
import dev.covey.master.platform.http.ApiRequest;
import dev.covey.model.AdminSpec;
import dev.covey.model.DisplayNames;
import dev.covey.model.NoStatus;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.Resource;
import dev.covey.model.Type;
import dev.covey.pki.password.PasswordHasher;
import dev.covey.pki.password.PasswordPolicy;
import dev.covey.runtime.net.ClientNetwork;
import dev.covey.runtime.resource.Resources;
import java.util.Optional;
import java.util.function.Consumer;

/** Verifies and hashes administrators' passwords, throttled against guessing. Thread-safe; blocks. */
public final class LoginService {

    private final StoreReader reader;
    private final PasswordHasher passwords;
    private final LoginThrottle throttle;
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
            LoginThrottle throttle,
            PasswordHashingPool pool,
            FailedLoginAudit audit,
            Consumer<String> loggedIn) {
        this.reader = reader;
        this.passwords = passwords;
        this.throttle = throttle;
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
        Optional<Resource<AdminSpec, NoStatus>> admin =
                current.named(Type.ADMIN, key).filter(_ -> key.equals(normalized));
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

    CommandActor actor(Resource<AdminSpec, NoStatus> admin) {
        return new CommandActor("admin:" + admin.name(), admin.spec().role());
    }

    void loggedIn(String name) {
        loggedIn.accept(name);
    }
}
