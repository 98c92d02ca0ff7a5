package dev.covey.master.elastic.openstack;

import static dev.covey.master.elastic.openstack.TestStacks.order;
import static dev.covey.master.elastic.openstack.TestStacks.server;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import dev.covey.model.ProblemException;
import dev.covey.model.json.Json;
import dev.covey.runtime.time.FakeClock;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Clouds that do not do as OpenStack says, by mistake or on purpose. */
class HostileCloudTest {

    private static final DesiredStack ORDER = order("web", server("a-1", "app-v1"));

    private final CloudStub cloud = new CloudStub();
    private final FakeClock clock = new FakeClock();
    private final StackReconciler stacks = new StackReconciler(clock, Duration.ofSeconds(5));

    @AfterEach
    void close() {
        cloud.close();
    }

    private void settle(CloudCredentials credentials) {
        stacks.reconcile(credentials, ORDER, () -> {});
    }

    @Test
    void aFailedLoginIsReportedWithoutThePassword() {
        CloudCredentials wrong = cloud.login("a wrong secret");
        assertThat(wrong.toString()).doesNotContain("a wrong secret");
        assertThatThrownBy(() -> settle(wrong))
                .isInstanceOf(ProblemException.class)
                .hasMessageContaining("did not authenticate 'demo'")
                .hasMessageNotContaining("a wrong secret");
    }

    @Test
    void aTokenIsKeptForMostOfItsLifeAndRenewedWhenItIsRefused() {
        settle(cloud.login());
        settle(cloud.login());
        assertThat(logins()).isEqualTo(1);
        cloud.expireTokens();
        settle(cloud.login());
        assertThat(logins()).isEqualTo(2);
        clock.advance(Duration.ofMinutes(47));
        settle(cloud.login());
        assertThat(logins()).isEqualTo(2);
        clock.advance(Duration.ofMinutes(2));
        settle(cloud.login());
        assertThat(logins()).isEqualTo(3);
    }

    private long logins() {
        return cloud.requests().stream()
                .filter(each -> each.contains("/identity/"))
                .count();
    }

    @Test
    void anEndlessResponseIsAborted() {
        cloud.instead("GET /heat", exchange -> pour(exchange, 100 << 20));
        assertThatThrownBy(() -> settle(cloud.login())).isInstanceOf(ProblemException.class);
        settle(cloud.login());
    }

    private static void pour(HttpExchange exchange, int bytes) throws IOException {
        byte[] part = new byte[1 << 20];
        exchange.sendResponseHeaders(200, 0);
        try (OutputStream out = exchange.getResponseBody()) {
            for (int sent = 0; sent < bytes; sent += part.length) {
                out.write(part);
            }
        }
    }

    @Test
    void aResponseThatIsNotJsonIsRefused() {
        cloud.instead("GET /heat", exchange -> send(exchange, 200, "<html>Welcome</html>"));
        assertThatThrownBy(() -> settle(cloud.login())).hasMessageContaining("no 'stacks' in it");
        cloud.instead("/identity", exchange -> send(exchange, 201, "[1,"));
        cloud.expireTokens();
        assertThatThrownBy(() -> settle(cloud.login())).isInstanceOf(ProblemException.class);
        assertThat(cloud.stacks()).isEmpty();
    }

    private static void send(HttpExchange exchange, int status, String body) throws IOException {
        byte[] bytes = Json.utf8(body);
        exchange.sendResponseHeaders(status, bytes.length);
        exchange.getResponseBody().write(bytes);
        exchange.close();
    }

    @Test
    void aRedirectIsNotFollowed() {
        try (CloudStub stranger = new CloudStub()) {
            String there = stranger.login().authUrl();
            cloud.instead("GET /heat", exchange -> {
                exchange.getResponseHeaders().add("Location", there);
                send(exchange, 302, "");
            });
            assertThatThrownBy(() -> settle(cloud.login())).hasMessageContaining("redirects to " + there);
            assertThat(stranger.requests()).isEmpty();
        }
    }

    @Test
    void aCloudWithAPrivateCaIsTrustedOnlyWithThatCa() {
        try (CloudStub own = new CloudStub(PrivateCa.make())) {
            CloudCredentials known = own.login();
            CloudCredentials unknown =
                    new CloudCredentials(known.authUrl(), "", "demo", "Default", "demo", "right", "");
            assertThatThrownBy(() -> settle(unknown)).hasMessageContaining("certificat");
            settle(known);
            assertThat(own.stacks()).containsExactly("web");
        }
    }

    @Test
    void anUnreachableCloudAndAnInvalidUrlAreReported() {
        cloud.close();
        assertThatThrownBy(() -> settle(cloud.login())).hasMessageContaining("the connection failed");
        CloudCredentials noUrl = new CloudCredentials("the cloud", "", "demo", "Default", "demo", "secret", "");
        assertThatThrownBy(() -> settle(noUrl)).hasMessageContaining("not an HTTP URL");
    }
}
