package dev.covey.master.elastic.openstack;

import dev.covey.master.elastic.openstack.HeatClient.Stack;
import dev.covey.master.guests.groups.ObservedStack;
import dev.covey.master.guests.groups.ObservedStack.State;
import dev.covey.runtime.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Creates, updates and deletes Heat stacks. Thread-safe, but only one thread at a time may work on a given stack. A
 * call blocks for a few HTTP requests, and never waits for the cloud to finish its work. The reconciler remembers only
 * tokens and its last attempt, so another master can take over at any time.
 *
 * <p>All methods throw a {@link dev.covey.model.ProblemException} if the cloud does not answer, rejects the login or
 * lacks a service. If a response is lost, the next step finds out what the cloud did.
 */
public final class StackReconciler {

    private static final Duration ANSWER = Duration.ofSeconds(30);

    /** The backoff goal used for deletions. */
    private static final String END = "";

    private final OpenStackHttpClient client;
    private final KeystoneClient keystone;
    private final CloudRetryBackoff backoff;

    /** Creates a reconciler that works with any cloud. */
    public StackReconciler(Clock clock) {
        this(clock, ANSWER);
    }

    /** Creates a reconciler with a custom response timeout. */
    StackReconciler(Clock clock, Duration longest) {
        client = new OpenStackHttpClient(longest);
        keystone = new KeystoneClient(client, clock);
        backoff = new CloudRetryBackoff(clock);
    }

    /**
     * Takes one step towards the desired stack: creates it, updates its template, retries a failure (at most every 30
     * seconds), or only observes it.
     *
     * @param confirm called before each mutation; throws if this master has lost leadership
     * @return the observed state, including any rejection by the cloud
     */
    public ObservedStack reconcile(CloudCredentials credentials, DesiredStack order, Runnable confirm) {
        OpenStackSession session = new OpenStackSession(client, keystone, credentials);
        HeatClient heat = new HeatClient(session);
        Optional<Stack> found = heat.find(order.name());
        boolean isForeign = found.isPresent() && !found.get().isOf(order.owner());
        if (isForeign && !found.get().isEnding()) {
            throw OpenStackProblems.taken(order.name());
        }
        if (found.isPresent() && found.get().isEnding()) {
            if (!isForeign) {
                end(heat, found.get(), order.owner(), confirm);
            }
            return coming("Waiting for an earlier stack of this name to be deleted.");
        }
        HeatTemplate template = HeatTemplate.of(order);
        Optional<Stack> given = found.filter(stack -> stack.holds(template));
        if (given.isPresent() && !given.get().hasFailed()) {
            State state = given.get().isBusy() ? State.COMING : State.SETTLED;
            ObservedStack seen = seen(session, given, order, state);
            boolean skipDriftCheck =
                    state == State.COMING || !order.listener().isBalanced() || !StackDriftDetector.areLikely(seen);
            if (skipDriftCheck || !markMissing(session, given.get(), confirm)) {
                return seen;
            }
        } else if (given.isPresent() && !backoff.isOver(order.owner(), template.digest())) {
            return paused(order, template, seen(session, given, order, State.FAILED));
        }
        if (backoff.refusal(order.owner(), template.digest()).isEmpty()) {
            submit(session, found, order, template, confirm);
        }
        return paused(order, template, seen(session, found, order, State.COMING));
    }

    /** Marks missing resources for recreation; returns whether there were any and Heat accepted. */
    private static boolean markMissing(OpenStackSession session, Stack stack, Runnable confirm) {
        List<String> lost = new StackDriftDetector(session, stack).parts();
        if (lost.isEmpty()) {
            return false;
        }
        confirm.run();
        List<OpenStackResponse> replies = lost.stream()
                .map(part -> new HeatClient(session).markUnhealthy(stack, part))
                .toList();
        return replies.stream().allMatch(OpenStackResponse::isSuccess);
    }

    private ObservedStack paused(DesiredStack order, HeatTemplate template, ObservedStack seen) {
        return backoff.refusal(order.owner(), template.digest())
                .map(seen::failed)
                .orElse(seen);
    }

    private static ObservedStack seen(
            OpenStackSession session, Optional<Stack> stack, DesiredStack order, State state) {
        return stack.map(found -> new StackObserver(session, order).at(found, state))
                .orElseGet(() -> coming("Heat has started on the stack."));
    }

    private static ObservedStack coming(String why) {
        return new ObservedStack("", State.COMING, why, "", "", "", "", Map.of());
    }

    private void submit(
            OpenStackSession session,
            Optional<Stack> found,
            DesiredStack order,
            HeatTemplate template,
            Runnable confirm) {
        Map<String, String> subnets = new ProjectInventoryClient(session).subnets(template.networks());
        HeatClient.StackRequest request = new HeatClient.StackRequest(order.name(), order.owner(), template, subnets);
        HeatClient heat = new HeatClient(session);
        confirm.run();
        OpenStackResponse response =
                found.map(stack -> heat.replace(stack, request)).orElseGet(() -> heat.create(request));
        if (response.isSuccess() || response.isBusy()) { // if busy, the next step retries
            backoff.end(order.owner());
        } else {
            backoff.begin(order.owner(), template.digest(), refusal(response, session.login()));
        }
    }

    /** Explains a rejection. Heat needs a Keystone trust, which application credentials often cannot create. */
    private static String refusal(OpenStackResponse response, CloudCredentials credentials) {
        boolean isUntrusted = response.isForbidden() && credentials.byApplicationCredential();
        return isUntrusted
                ? response.refusal()
                        + " Many clouds do not let application credentials create stacks. Log in"
                        + " with a user name and password."
                : response.refusal();
    }

    /**
     * Takes one step towards deleting a stack. A failed deletion is retried at most every 30 seconds; calls in between
     * throw its reason.
     *
     * @param confirm as for {@link #reconcile}
     * @return whether the owner's stack is gone
     */
    public boolean remove(CloudCredentials credentials, String name, String owner, Runnable confirm) {
        HeatClient heat = new HeatClient(new OpenStackSession(client, keystone, credentials));
        Optional<Stack> found = heat.find(name).filter(stack -> stack.isOf(owner));
        if (found.isEmpty()) {
            backoff.end(owner);
            return true;
        }
        end(heat, found.get(), owner, confirm);
        return false;
    }

    private void end(HeatClient heat, Stack stack, String owner, Runnable confirm) {
        if (stack.isEnding() && stack.isBusy()) {
            return;
        }
        if (stack.isEnding() && !backoff.isOver(owner, END)) {
            throw OpenStackProblems.refused("Heat failed to delete it: " + OpenStackResponse.shortened(stack.reason()));
        }
        confirm.run();
        OpenStackResponse response = heat.delete(stack);
        backoff.end(owner);
        if (!response.isSuccess() && !response.isBusy() && !response.isMissing()) {
            throw OpenStackProblems.refused(response.refusal());
        }
    }

    /**
     * How many connections a load balancer has now.
     *
     * @param balancer its id in the cloud
     */
    public int connections(CloudCredentials credentials, String balancer) {
        return new OpenStackSession(client, keystone, credentials)
                .get(
                        OpenStackService.OCTAVIA,
                        "/lbaas/loadbalancers/" + OpenStackSession.encoded(balancer) + "/stats",
                        "stats")
                .path("active_connections")
                .asInt(0);
    }

    /** The services of a cloud, for requests that change nothing. */
    OpenStackSession cloud(CloudCredentials credentials) {
        return new OpenStackSession(client, keystone, credentials);
    }

    /** Returns a snapshot client. */
    NovaSnapshotClient snapshots(CloudCredentials credentials) {
        return new NovaSnapshotClient(new OpenStackSession(client, keystone, credentials));
    }

    /** Returns the project's inventory, for forms and name lookups. */
    public ProjectInventory inventory(CloudCredentials credentials) {
        return new ProjectInventoryClient(new OpenStackSession(client, keystone, credentials)).fetch();
    }
}
