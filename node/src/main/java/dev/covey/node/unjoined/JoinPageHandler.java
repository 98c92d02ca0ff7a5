package dev.covey.node.unjoined;

import dev.covey.master.platform.api.SecurityHeaders;
import dev.covey.master.platform.http.ApiRequest;
import dev.covey.master.platform.http.ApiResponse;
import dev.covey.master.platform.http.HttpErrors;
import dev.covey.master.platform.http.ProblemResponses;
import dev.covey.master.platform.http.RequestMethod;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.json.Json;
import dev.covey.model.net.HostLiterals;
import dev.covey.pki.join.JoinString;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.node.ObjectNode;

/**
 * Handles HTTP requests on a machine that has not joined a cluster. The static join page and the health probes are
 * public; everything else needs the machine's code. Thread-safe.
 */
final class JoinPageHandler implements Function<ApiRequest, ApiResponse> {

    /** The header that carries the code in requests without a body. */
    static final String CODE = "Covey-Code";

    private static final Logger LOG = LoggerFactory.getLogger(JoinPageHandler.class);
    private static final int LARGEST = 32 * 1024;

    private final MachineCode code;
    private final JoinPageAttempt attempt;
    private final Machine machine;
    private final JoinPageHtml page = new JoinPageHtml();

    /**
     * This machine's name and addresses.
     *
     * @param names the host names accepted in requests, in addition to IP addresses
     */
    record Machine(String name, List<String> addresses, Set<String> names) {
        Machine {
            addresses = List.copyOf(addresses);
            names = Set.copyOf(names);
        }
    }

    JoinPageHandler(MachineCode code, JoinPageAttempt attempt, Machine machine) {
        this.code = code;
        this.attempt = attempt;
        this.machine = machine;
    }

    @Override
    public ApiResponse apply(ApiRequest request) {
        ApiResponse response;
        try {
            response = answer(request);
        } catch (ProblemException e) {
            response = ProblemResponses.response(e.problem());
        } catch (RuntimeException e) {
            LOG.error("a request to the page failed", e);
            response = ProblemResponses.internal();
        }
        ApiResponse hardened = SecurityHeaders.of(response);
        return request.method() == RequestMethod.HEAD ? hardened.withoutBody() : hardened;
    }

    private ApiResponse answer(ApiRequest request) {
        return switch (request.target().path()) {
            case "/healthz", "/livez" -> read(request, status(200, "ok"));
            case "/readyz" -> read(request, status(503, "unjoined"));
            case "/" -> {
                sameSite(request);
                yield read(request, page.answer());
            }
            case "/state" -> {
                sameSite(request);
                code.check(request.header(CODE).orElse(""), request.peer().address());
                request.markAuthenticated();
                yield read(request, ApiResponse.json(state()));
            }
            case "/join" -> join(request);
            default -> throw HttpErrors.noSuchPath();
        };
    }

    private static ApiResponse status(int status, String word) {
        return ApiResponse.json(status, Json.object().put("status", word));
    }

    private static ApiResponse read(ApiRequest request, ApiResponse response) {
        if (request.method() != RequestMethod.GET && request.method() != RequestMethod.HEAD) {
            throw HttpErrors.methodNotAllowed("GET, HEAD");
        }
        return response;
    }

    private ApiResponse join(ApiRequest request) {
        if (request.method() != RequestMethod.POST) {
            throw HttpErrors.methodNotAllowed("POST");
        }
        sameSite(request);
        if (request.number("Content-Length").orElse(0) > LARGEST || request.body().length > LARGEST) {
            throw HttpErrors.tooLarge(LARGEST);
        }
        ObjectNode asked = request.json();
        code.check(asked.path("code").asString(""), request.peer().address());
        attempt.begin(JoinString.parse(asked.path("joinString").asString("")));
        return ApiResponse.json(202, state());
    }

    private ObjectNode state() {
        ObjectNode state = attempt.shown();
        state.put("name", machine.name());
        machine.addresses().forEach(state.putArray("addresses")::add);
        return state;
    }

    /** Rejects cross-site requests and, to prevent DNS rebinding, unknown host names. */
    private void sameSite(ApiRequest request) {
        String host = request.header("Host").orElse("").toLowerCase(Locale.ROOT);
        if (!own(host)) {
            throw foreign("an IP address or this machine's name as the host");
        }
        Optional<String> origin = request.header("Origin");
        if (origin.isPresent() && !origin.get().toLowerCase(Locale.ROOT).equals("https://" + host)) {
            throw foreign("a request from this machine's own page");
        }
        String site = request.header("Sec-Fetch-Site").orElse("none");
        boolean move = request.header("Sec-Fetch-Mode").orElse("").equals("navigate");
        if (!site.equals("same-origin") && !site.equals("none") && !move) {
            throw foreign("a request from this machine's own page");
        }
    }

    private boolean own(String host) {
        String bare = host.replaceFirst(":[0-9]{1,5}$", "");
        return HostLiterals.parse(bare).isPresent() || machine.names().contains(bare);
    }

    private static ProblemException foreign(String allowed) {
        return new ProblemException(new Problem.Forbidden(
                "foreign_request",
                "The join page accepts only "
                        + allowed
                        + ". Open the page by one of the machine's addresses, or start 'covey server' with"
                        + " --public-address NAME."));
    }
}
