package dev.covey.master.elastic.control;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.model.elastic.ElasticSpec;
import dev.covey.model.elastic.RolloutPolicy;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Which changes of a health check the master undoes. */
final class HealthCheckGuardTest {

    private final ElasticFixture web =
            new ElasticFixture(2).with(1, 1, "one", new RolloutPolicy(RolloutPolicy.Mode.ROLLING, 1, 1, 0));

    @BeforeEach
    void serve() {
        web.failedCheck = "GET /missing got '404 Not Found'";
        web.pass(10).patch("{'healthPath': '/health', 'healthStatus': '200'}");
        web.pass(30);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{'healthPath': '/missing'}",
                "{'healthPath': '/missing', 'healthHost': 'a.example.org', 'healthStatus': '204'}"
            })
    void aCheckThatNoInstancePassesIsUndoneAlsoAfterAChangeOfMaster(String change) {
        ElasticSpec before = web.wanted();

        web.patch(change);
        web.bench.settle();
        web.bench.newTerm();
        web.pass(200);

        assertThat(web.wanted().listener()).isEqualTo(before.listener());
        assertThat(web.state().healthy()).isEqualTo(1);
        assertThat(web.state().status().warnings()).anyMatch(text -> text.contains("the previous one is back"));
    }

    @Test
    void theWarningQuotesTheFailedCheckUntilTheNextChange() {
        web.patch("{'healthPath': '/missing'}");
        assertThat(web.pass(5).state().status().warnings())
                .singleElement()
                .asString()
                .contains("404 Not Found");

        web.patch("{'healthPath': '/ready'}");
        assertThat(web.pass(5).state().status().warnings()).isEmpty();
    }

    @Test
    void aCheckThatHasWorkedStaysWhenTheApplicationFailsLater() {
        web.patch("{'healthPath': '/ready'}");
        web.pass(30).hanging.add(web.instances().getFirst().id());

        assertThat(web.pass(10).wanted().listener().healthPath()).isEqualTo("/ready");
    }

    @Test
    void aCheckStaysIfTheOldOneWasFailingToo() {
        web.hanging.add(web.instances().getFirst().id());
        web.pass(5).patch("{'healthPath': '/ready'}");

        assertThat(web.pass(10).wanted().listener().healthPath()).isEqualTo("/ready");
    }

    @ParameterizedTest
    @ValueSource(strings = {"{'healthPath': '/ready'}", "{'healthPath': '/ready', 'image': 'two'}"})
    void theCheckThatIsRestoredMayBeOnlySecondsOld(String change) {
        web.patch(change);
        web.pass(10).patch("{'healthPath': '/missing'}");

        assertThat(web.pass(10).wanted().listener().healthPath()).isEqualTo("/ready");
    }
}
