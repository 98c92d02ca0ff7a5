package dev.covey.master.openstack;

import dev.covey.master.openstack.Heat.Stack;
import dev.covey.master.rows.ObservedStack;
import dev.covey.master.rows.ObservedStack.State;
import dev.covey.runtime.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Creates, updates and deletes Heat stacks. Safe for use by many threads, of which one at a time
 * cares for a stack. Blocks for the time of a few HTTP requests, never for the cloud's own work.
 * Remembers only tokens and what it tried last, so that another master can go on at any time.
 *
 * <p>All methods throw a {@link dev.covey.model.ProblemException} if the cloud cannot be asked: it
 * does not answer, does not let the login in, or lacks a service. After a lost answer the next step
 * finds out what was done.
 */
public final class Stacks {

    private static final Duration ANSWER = Duration.ofSeconds(30);

    /** The backoff goal used for deletions. */
    private static final String END = "";

    private final Wire wire;
    private final Keystone keystone;
    private final Pauses pauses;

    /** Creates a reconciler that works with any cloud. */
    public Stacks(Clock clock) {
        this(clock, ANSWER);
    }

    /** Creates a reconciler with a custom response timeout. */
    Stacks(Clock clock, Duration longest) {
        wire = new Wire(longest);
        keystone = new Keystone(wire, clock);
        pauses = new Pauses(clock);
    }

    /**
     * Takes one step towards the desired stack: creates it, updates its template, retries a failure
     * (at most every 30 seconds), or only observes it.
     *
     * @param confirm called before each mutation; throws if this master has lost leadership
     * @return the observed state, including any rejection by the cloud
     */
    public ObservedStack settle(Login login, StackOrder order, Runnable confirm) {
        Cloud cloud = new Cloud(wire, keystone, login);
        Heat heat = new Heat(cloud);
        Optional<Stack> found = heat.find(order.name());
        boolean isForeign = found.isPresent() && !found.get().isOf(order.owner());
        if (isForeign && !found.get().isEnding()) {
            throw Trouble.taken(order.name());
        }
        if (found.isPresent() && found.get().isEnding()) {
            if (!isForeign) {
                end(heat, found.get(), order.owner(), confirm);
            }
            return coming("Waiting for an earlier stack of this name to be deleted.");
        }
        Template template = Template.of(order);
        Optional<Stack> given = found.filter(stack -> stack.holds(template));
        if (given.isPresent() && !given.get().hasFailed()) {
            State state = given.get().isBusy() ? State.COMING : State.SETTLED;
            ObservedStack seen = seen(cloud, given, order, state);
            boolean isWhole =
                    state == State.COMING
                            || !order.entrance().isBalanced()
                            || !Losses.areLikely(seen);
            if (isWhole || !condemned(cloud, given.get(), confirm)) {
                return seen;
            }
        } else if (given.isPresent() && !pauses.isOver(order.owner(), template.digest())) {
            return paused(order, template, seen(cloud, given, order, State.FAILED));
        }
        if (pauses.refusal(order.owner(), template.digest()).isEmpty()) {
            give(cloud, found, order, template, confirm);
        }
        return paused(order, template, seen(cloud, found, order, State.COMING));
    }

    /** Marks missing resources for recreation; returns whether there were any and Heat accepted. */
    private static boolean condemned(Cloud cloud, Stack stack, Runnable confirm) {
        List<String> lost = new Losses(cloud, stack).parts();
        if (lost.isEmpty()) {
            return false;
        }
        confirm.run();
        List<Reply> replies =
                lost.stream().map(part -> new Heat(cloud).condemn(stack, part)).toList();
        return replies.stream().allMatch(Reply::isGood);
    }

    private ObservedStack paused(StackOrder order, Template template, ObservedStack seen) {
        return pauses.refusal(order.owner(), template.digest()).map(seen::failed).orElse(seen);
    }

    private static ObservedStack seen(
            Cloud cloud, Optional<Stack> stack, StackOrder order, State state) {
        return stack.map(found -> new Look(cloud, order).at(found, state))
                .orElseGet(() -> coming("Heat has started on the stack."));
    }

    private static ObservedStack coming(String why) {
        return new ObservedStack("", State.COMING, why, "", "", "", "", Map.of());
    }

    private void give(
            Cloud cloud,
            Optional<Stack> found,
            StackOrder order,
            Template template,
            Runnable confirm) {
        Map<String, String> subnets = new Inventory(cloud).subnets(template.networks());
        Heat.Goal goal = new Heat.Goal(order.name(), order.owner(), template, subnets);
        Heat heat = new Heat(cloud);
        confirm.run();
        Reply reply =
                found.map(stack -> heat.replace(stack, goal)).orElseGet(() -> heat.create(goal));
        if (reply.isGood() || reply.isBusy()) { // if busy, the next step retries
            pauses.end(order.owner());
        } else {
            pauses.begin(order.owner(), template.digest(), refusal(reply, cloud.login()));
        }
    }

    /**
     * Explains a rejection. Heat needs a Keystone trust, which application credentials often cannot
     * create.
     */
    private static String refusal(Reply reply, Login login) {
        boolean isUntrusted = reply.isForbidden() && login.byApplicationCredential();
        return isUntrusted
                ? reply.refusal()
                        + " Many clouds do not let application credentials create stacks. Log in"
                        + " with a user name and password."
                : reply.refusal();
    }

    /**
     * Takes one step towards deleting a stack. A failed deletion is retried at most every 30
     * seconds; calls in between throw its reason.
     *
     * @param confirm as for {@link #settle}
     * @return whether the owner's stack is gone
     */
    public boolean remove(Login login, String name, String owner, Runnable confirm) {
        Heat heat = new Heat(new Cloud(wire, keystone, login));
        Optional<Stack> found = heat.find(name).filter(stack -> stack.isOf(owner));
        if (found.isEmpty()) {
            pauses.end(owner);
            return true;
        }
        end(heat, found.get(), owner, confirm);
        return false;
    }

    private void end(Heat heat, Stack stack, String owner, Runnable confirm) {
        if (stack.isEnding() && stack.isBusy()) {
            return;
        }
        if (stack.isEnding() && !pauses.isOver(owner, END)) {
            throw Trouble.refused("Heat failed to delete it: " + Reply.shortened(stack.reason()));
        }
        confirm.run();
        Reply reply = heat.delete(stack);
        pauses.end(owner);
        if (!reply.isGood() && !reply.isBusy() && !reply.isMissing()) {
            throw Trouble.refused(reply.refusal());
        }
    }

    /**
     * How many connections a load balancer has now.
     *
     * @param balancer its id in the cloud
     */
    public int connections(Login login, String balancer) {
        return new Cloud(wire, keystone, login)
                .get(
                        Component.OCTAVIA,
                        "/lbaas/loadbalancers/" + Cloud.encoded(balancer) + "/stats",
                        "stats")
                .path("active_connections")
                .asInt(0);
    }

    /** The services of a cloud, for requests that change nothing. */
    Cloud cloud(Login login) {
        return new Cloud(wire, keystone, login);
    }

    /** Returns a snapshot client. */
    Snapshots snapshots(Login login) {
        return new Snapshots(new Cloud(wire, keystone, login));
    }

    /** Returns the project's inventory, for forms and name lookups. */
    public Offer offer(Login login) {
        return new Inventory(new Cloud(wire, keystone, login)).offer();
    }
}
