package dev.covey.master.elastic.openstack;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.covey.master.elastic.openstack.FakeCloud.Answer;
import dev.covey.model.json.Json;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;

/**
 * An OpenStack in memory, as much as {@link StackReconciler} needs of Keystone, Heat, Octavia, Nova, Glance and
 * Neutron. A stack is busy for two looks after each change. Servers of images named {@code *-bad} fail. Safe for use by
 * many threads.
 */
public final class CloudStub implements AutoCloseable {

    private static final String PASSWORD = "right";

    private final HttpServer server;
    private final String url;
    private final String authorities;
    private final FakeCloud cloud;
    private final List<String> requests = new ArrayList<>();
    private final List<Fault> faults = new ArrayList<>();

    /** Something that a service does instead of answering. */
    public interface Trick {
        /** Answers, or does not. */
        void play(HttpExchange exchange) throws IOException;
    }

    /**
     * What happens to one request.
     *
     * @param isDone whether it is carried out all the same
     */
    private record Fault(Pattern request, boolean isDone, Trick trick) {}

    /** A cloud on a free port of this machine, until it is closed. */
    public CloudStub() {
        this(Optional.empty());
    }

    /** The same by HTTPS. */
    CloudStub(PrivateCa authority) {
        this(Optional.of(authority));
    }

    private CloudStub(Optional<PrivateCa> authority) {
        try {
            InetSocketAddress free = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
            server = authority.isPresent() ? HttpsServer.create(free, 0) : HttpServer.create(free, 0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        if (server instanceof HttpsServer secured) {
            secured.setHttpsConfigurator(
                    new HttpsConfigurator(authority.orElseThrow().server()));
        }
        String scheme = authority.isPresent() ? "https" : "http";
        url = scheme + "://127.0.0.1:" + server.getAddress().getPort();
        authorities = authority.map(PrivateCa::pem).orElse("");
        cloud = new FakeCloud(url, PASSWORD);
        server.createContext("/", this::handle);
        server.start();
    }

    /** A login that is let in. */
    public CloudCredentials login() {
        return login(PASSWORD);
    }

    /** One with this password. */
    public CloudCredentials login(String password) {
        return new CloudCredentials(url + "/identity", "", "demo", "Default", "demo", password, authorities);
    }

    /** What was asked so far, such as {@code POST /heat/stacks}. */
    public List<String> requests() {
        synchronized (cloud) {
            return List.copyOf(requests);
        }
    }

    /** The names of the stacks that there are. */
    public Set<String> stacks() {
        synchronized (cloud) {
            return Set.copyOf(cloud.stacks.keySet());
        }
    }

    /** From now on the balancer finds this instance healthy, or not. */
    public void answers(String instance, boolean answers) {
        synchronized (cloud) {
            if (answers) {
                cloud.silent.remove(instance);
            } else {
                cloud.silent.add(instance);
            }
        }
    }

    /** Tokens that are issued from now on list Gnocchi in their catalogue. */
    void offerGnocchi() {
        cloud.hasGnocchi = true;
    }

    /** Sets the console output of all servers. */
    void console(String output) {
        cloud.console = output;
    }

    /** Answers the next matching request with this JSON. */
    void reply(String request, String json) {
        instead(request, exchange -> send(exchange, new Answer(200, Json.readTree(Json.utf8(json)))));
    }

    /** Somebody deletes the thing with this id by hand. */
    public void lose(String id) {
        synchronized (cloud) {
            cloud.lost.add(id);
        }
    }

    /** The next time that this stack is to be deleted, Heat fails to. */
    public void stick(String stack) {
        synchronized (cloud) {
            Objects.requireNonNull(cloud.stacks.get(stack), stack).stick();
        }
    }

    /** No token that was given out is good any more. */
    public void expireTokens() {
        synchronized (cloud) {
            cloud.tokens.clear();
        }
    }

    /** The next request that fits is refused with this. */
    public void refuse(String request, int status, String sentence) {
        instead(request, exchange -> send(exchange, Answer.refusal(status, sentence)));
    }

    /** This happens instead of the next request that fits. */
    public void instead(String request, Trick trick) {
        add(new Fault(Pattern.compile(request), false, trick));
    }

    /** The next request that fits is carried out, but nobody learns of it. */
    public void loseAnswer(String request) {
        add(new Fault(Pattern.compile(request), true, HttpExchange::close));
    }

    private void add(Fault fault) {
        synchronized (cloud) {
            faults.add(fault);
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }

    private void handle(HttpExchange exchange) throws IOException {
        byte[] body = exchange.getRequestBody().readAllBytes();
        Optional<Fault> fault;
        Answer answer = Answer.refusal(500, "This is never sent.");
        synchronized (cloud) {
            fault = fault(exchange.getRequestMethod() + " " + exchange.getRequestURI());
            if (fault.isEmpty() || fault.get().isDone()) {
                answer = answer(exchange, body);
            }
        }
        if (fault.isPresent()) {
            fault.get().trick().play(exchange);
        } else {
            send(exchange, answer);
        }
    }

    private Optional<Fault> fault(String request) {
        requests.add(request);
        Optional<Fault> fault = faults.stream()
                .filter(each -> each.request().matcher(request).find())
                .findFirst();
        fault.ifPresent(faults::remove);
        return fault;
    }

    private Answer answer(HttpExchange exchange, byte[] body) {
        JsonNode tree = body.length == 0 ? Json.object() : Json.readTree(body);
        String token = String.valueOf(exchange.getRequestHeaders().getFirst("X-Auth-Token"));
        return cloud.answer(exchange.getRequestMethod(), exchange.getRequestURI(), token, tree);
    }

    private static void send(HttpExchange exchange, Answer answer) throws IOException {
        byte[] body = answer.status() == 204 ? new byte[0] : Json.bytes(answer.body());
        if (!answer.token().isEmpty()) {
            exchange.getResponseHeaders().add("X-Subject-Token", answer.token());
        }
        exchange.sendResponseHeaders(answer.status(), body.length == 0 ? -1 : body.length);
        exchange.getResponseBody().write(body);
        exchange.close();
    }
}
