package dev.covey.master.elastic.openstack;

import static dev.covey.master.elastic.openstack.TestStacks.OWNER;
import static dev.covey.master.elastic.openstack.TestStacks.leaving;
import static dev.covey.master.elastic.openstack.TestStacks.order;
import static dev.covey.master.elastic.openstack.TestStacks.scattered;
import static dev.covey.master.elastic.openstack.TestStacks.server;
import static dev.covey.master.elastic.openstack.TestStacks.serverOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.covey.master.guests.groups.ObservedStack;
import dev.covey.master.guests.groups.ObservedStack.State;
import dev.covey.model.ProblemException;
import dev.covey.runtime.time.FakeClock;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class StackReconcilerTest {

    private static final DesiredStack ORDER = order("web", server("a-1", "app-v1"), server("a-2", "app-v1"));

    private final CloudStub cloud = new CloudStub();
    private final FakeClock clock = new FakeClock();
    private final StackReconciler stacks = new StackReconciler(clock);

    @AfterEach
    void close() {
        cloud.close();
    }

    private ObservedStack settle(DesiredStack order) {
        return stacks.reconcile(cloud.login(), order, () -> {});
    }

    /** Looks until something is decided. */
    private ObservedStack decided(DesiredStack order) {
        ObservedStack seen = settle(order);
        for (int i = 0; i < 10 && seen.state() == State.COMING; i++) {
            seen = settle(order);
        }
        return seen;
    }

    private List<String> changes() {
        return cloud.requests().stream()
                .filter(request -> !request.startsWith("GET") && !request.contains("/identity"))
                .map(request -> request.replaceAll("/stack-\\d+", ""))
                .toList();
    }

    @Test
    void aStackIsCreatedOnceAndThenOnlyPolled() {
        assertThat(settle(ORDER).state()).isEqualTo(State.COMING);
        ObservedStack made = decided(ORDER);
        assertThat(made.state()).isEqualTo(State.SETTLED);
        assertThat(made.why()).isEmpty();
        assertThat(made.address()).isEqualTo("203.0.113.5");
        assertThat(made.domain()).isEqualTo("web.example.test");
        assertThat(made.servers()).containsOnlyKeys("a-1", "a-2");
        cloud.answers("a-2", false);
        ObservedStack later = settle(ORDER);
        assertThat(serverOf(later, "a-1").answers()).isTrue();
        assertThat(serverOf(later, "a-2").answers()).isFalse();
        assertThat(changes()).containsExactly("POST /heat/stacks");
    }

    @Test
    void withoutALoadBalancerEachServerGetsItsOwnAddress() {
        DesiredStack order = scattered("web", server("a-1", "app-v1"), server("a-2", "app-v1"));
        String template = HeatTemplate.of(order).tree().toString();
        assertThat(template).doesNotContain("Octavia").contains("str_replace", "a_a-1", "a_a-2");
        ObservedStack made = decided(order);
        assertThat(made.state()).isEqualTo(State.SETTLED);
        assertThat(made.balancer()).isEmpty();
        assertThat(serverOf(made, "a-1").state()).isEqualTo(ObservedStack.Server.State.RUNNING);
        assertThat(settle(order)).isEqualTo(made);
        assertThat(changes()).containsExactly("POST /heat/stacks");
    }

    @Test
    void anotherMasterAdoptsTheExistingStack() {
        decided(ORDER);
        DesiredStack drained = order("web", leaving(server("a-1", "app-v1")), server("a-2", "app-v1"));
        StackReconciler other = new StackReconciler(clock);
        assertThat(other.reconcile(cloud.login(), ORDER, () -> {}).state()).isEqualTo(State.SETTLED);
        assertThat(other.reconcile(cloud.login(), drained, () -> {}).state()).isEqualTo(State.COMING);
        assertThat(decided(drained).state()).isEqualTo(State.SETTLED);
        assertThat(changes()).containsExactly("POST /heat/stacks", "PUT /heat/stacks/web");
    }

    @Test
    void aFailedServerIsReportedWithItsReasonAndRetriedAfterAPause() {
        DesiredStack bad = order("web", server("a-1", "app-v1"), server("a-2", "app-bad"));
        ObservedStack failed = decided(bad);
        assertThat(failed.state()).isEqualTo(State.FAILED);
        assertThat(failed.why()).startsWith("Went to status ERROR").contains("No valid host");
        assertThat(serverOf(failed, "a-1").state()).isEqualTo(ObservedStack.Server.State.RUNNING);
        assertThat(serverOf(failed, "a-2").state()).isEqualTo(ObservedStack.Server.State.FAILED);
        settle(bad);
        assertThat(changes()).containsExactly("POST /heat/stacks");
        clock.advance(Duration.ofSeconds(30));
        assertThat(settle(bad).state()).isEqualTo(State.COMING);
        assertThat(changes()).containsExactly("POST /heat/stacks", "PUT /heat/stacks/web");
        assertThat(decided(order("web", server("a-1", "app-v1"))).state()).isEqualTo(State.SETTLED);
    }

    @Test
    void aRefusedStackIsReportedAndRetriedAfterAPause() {
        cloud.refuse("POST /heat", 403, "You have reached the maximum stacks per tenant, 5.");
        ObservedStack refused = settle(ORDER);
        assertThat(refused.state()).isEqualTo(State.FAILED);
        assertThat(refused.why()).contains("Heat at", "maximum stacks per tenant, 5 (HTTP status 403)");
        assertThat(settle(ORDER)).isEqualTo(refused);
        assertThat(changes()).hasSize(1);
        clock.advance(Duration.ofSeconds(30));
        assertThat(decided(ORDER).state()).isEqualTo(State.SETTLED);
    }

    @Test
    void aDeniedApplicationCredentialSuggestsAPasswordLogin() {
        CloudCredentials credentials = new CloudCredentials(cloud.login().authUrl(), "", "its id", "", "", "right", "");
        cloud.refuse("POST /heat", 403, "Access was denied to this resource.");
        assertThat(stacks.reconcile(credentials, ORDER, () -> {}).why())
                .contains("denied", "Log in with a user name and password");
    }

    @Test
    void theOrderOfServersDoesNotMatter() {
        decided(ORDER);
        DesiredStack turned = order("web", server("a-2", "app-v1"), server("a-1", "app-v1"));
        assertThat(settle(turned).state()).isEqualTo(State.SETTLED);
    }

    @Test
    void aLostResponseDoesNotCreateTheStackTwice() {
        cloud.loseAnswer("POST /heat");
        assertThatThrownBy(() -> settle(ORDER)).isInstanceOf(ProblemException.class);
        assertThat(decided(ORDER).state()).isEqualTo(State.SETTLED);
        assertThat(changes()).containsExactly("POST /heat/stacks");
    }

    @Test
    void aNameIsReusedOnceTheEarlierStackIsDeleted() {
        decided(ORDER);
        stacks.remove(cloud.login(), "web", ORDER.owner(), () -> {});
        String next = "5c7a52c9-5d18-4c52-b52d-9e6c31ad0a40";
        DesiredStack again = new DesiredStack("web", next, ORDER.listener(), ORDER.servers(), ORDER.bastion());
        assertThat(settle(again).why()).contains("earlier stack");
        assertThat(decided(again).state()).isEqualTo(State.SETTLED);
        assertThat(changes()).containsExactly("POST /heat/stacks", "DELETE /heat/stacks/web", "POST /heat/stacks");
    }

    @Test
    void aForeignStackIsNeverTouched() {
        decided(ORDER);
        String stranger = "5c7a52c9-5d18-4c52-b52d-9e6c31ad0a40";
        DesiredStack other = new DesiredStack("web", stranger, ORDER.listener(), ORDER.servers(), ORDER.bastion());
        assertThatThrownBy(() -> settle(other)).hasMessageContaining("Choose another name");
        assertThat(stacks.remove(cloud.login(), "web", stranger, () -> {})).isTrue();
        assertThat(cloud.stacks()).containsExactly("web");
        assertThat(changes()).containsExactly("POST /heat/stacks");
    }

    @Test
    void aStackCanBeDeletedAndRecreated() {
        decided(ORDER);
        assertThat(stacks.remove(cloud.login(), "web", OWNER, () -> {})).isFalse();
        assertThat(settle(ORDER).why()).contains("earlier stack");
        assertThat(decided(ORDER).state()).isEqualTo(State.SETTLED);
        assertThat(changes()).containsExactly("POST /heat/stacks", "DELETE /heat/stacks/web", "POST /heat/stacks");
        while (!stacks.remove(cloud.login(), "web", OWNER, () -> {})) {
            assertThat(cloud.stacks()).containsExactly("web");
        }
        assertThat(cloud.stacks()).isEmpty();
    }

    @Test
    void aStackThatHeatFailsToDeleteIsDeletedAgain() {
        decided(ORDER);
        cloud.stick("web");
        for (int i = 0; i < 3; i++) {
            assertThat(stacks.remove(cloud.login(), "web", OWNER, () -> {})).isFalse();
        }
        assertThatThrownBy(() -> stacks.remove(cloud.login(), "web", OWNER, () -> {}))
                .hasMessageContaining("Stack DELETE FAILED");
        clock.advance(Duration.ofSeconds(30));
        while (!stacks.remove(cloud.login(), "web", OWNER, () -> {})) {
            assertThat(cloud.stacks()).containsExactly("web");
        }
        String delete = "DELETE /heat/stacks/web";
        assertThat(changes()).containsExactly("POST /heat/stacks", delete, delete);
    }

    @Test
    void aDeposedMasterChangesNothing() {
        Runnable deposed = () -> {
            throw new IllegalStateException("deposed");
        };
        assertThatThrownBy(() -> stacks.reconcile(cloud.login(), ORDER, deposed))
                .hasMessage("deposed");
        decided(ORDER);
        assertThatThrownBy(() -> stacks.remove(cloud.login(), "web", OWNER, deposed))
                .hasMessage("deposed");
        assertThat(changes()).containsExactly("POST /heat/stacks");
    }

    @Test
    void manuallyDeletedResourcesAreRecreated() {
        String balancer = decided(ORDER).balancer();
        cloud.lose(balancer);
        cloud.lose(balancer.replace(LoadBalancerTemplate.BALANCER, LoadBalancerTemplate.POOL));
        assertThat(settle(ORDER).state()).isEqualTo(State.COMING);
        ObservedStack mended = decided(ORDER);
        assertThat(mended.state()).isEqualTo(State.SETTLED);
        assertThat(mended.balancer()).isNotEqualTo(balancer);
        assertThat(serverOf(mended, "a-1").answers()).isTrue();
        assertThat(changes())
                .contains("PATCH /heat/stacks/web/resources/balancer")
                .endsWith("PUT /heat/stacks/web");
    }

    @Test
    void aServerIsSnapshottedIntoAnImage() {
        decided(ORDER);
        NovaSnapshotClient snapshots = stacks.snapshots(cloud.login());
        assertThat(snapshots.server("web", OWNER, "a-3")).isEmpty();
        String server = snapshots.server("web", OWNER, "a-1").orElseThrow();
        snapshots.begin(server, "app-v3", "operation-1");
        assertThat(snapshots.status("app-v3", "operation-1")).contains("saving");
        assertThat(snapshots.status("app-v3", "operation-1")).contains("active");
        assertThat(snapshots.status("app-v3", "operation-2")).isEmpty();
        assertThat(snapshots.isTaken("app-v3", "operation-2")).isTrue();
        assertThat(cloud.requests()).contains("POST /nova/servers/" + server + "/action");
    }

    @Test
    void theInventoryHasNamesAndIds() {
        ProjectInventory inventory = stacks.inventory(cloud.login());
        assertThat(inventory.images()).contains(new ProjectInventory.Item("id-of-app-v1", "app-v1"));
        assertThat(inventory.flavors()).extracting(ProjectInventory.Item::name).contains("small");
        assertThat(inventory.networks()).extracting(ProjectInventory.Item::name).contains("backend");
        assertThat(inventory.keypairs()).containsExactly(new ProjectInventory.Item("lab", "lab"));
    }
}
