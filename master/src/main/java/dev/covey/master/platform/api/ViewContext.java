package dev.covey.master.platform.api;

import dev.covey.master.platform.http.ResourceList;
import dev.covey.master.platform.metrics.ClusterMetrics;
import dev.covey.model.Key;
import dev.covey.model.Resource;
import dev.covey.model.Type;
import dev.covey.runtime.resource.Resources;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The store revision and live state from which one response builds its views. For one thread. */
public final class ViewContext {

    private final Resources resources;
    private final LiveState live;
    private final Supplier<QuorumState> quorumSource;
    private @Nullable QuorumState quorum;
    private @Nullable Set<Long> onlineUsers;
    private boolean omitted;

    /** Set while an index builds a view. */
    private @Nullable ViewInputs inputs;

    /** Names are read past {@link #inputs}, because a view does not depend on the status of what it names. */
    private Resources names;

    /** Creates a context for a revision that a quorum has confirmed. */
    public ViewContext(Resources resources, LiveState live) {
        this(resources, live, () -> new QuorumState(live.quorum().view(), true));
    }

    /** Creates a context for a read; an unconfirmed one shows no active master. */
    public ViewContext(ReadResult result, LiveState live) {
        this(result.resources(), live, () -> new QuorumState(live.quorum().view(), result.confirmed()));
    }

    /** Creates a context that asks for the quorum's state at most once. */
    public ViewContext(Resources resources, LiveState live, Supplier<QuorumState> quorumSource) {
        this.resources = resources;
        this.names = resources;
        this.live = live;
        this.quorumSource = quorumSource;
    }

    /** Returns the view of any resource. */
    public Record of(Resource<?, ?> resource) {
        return live.views().view(resource, this);
    }

    /** Returns the name of a resource; empty if the id is empty or unknown. */
    public String name(Type<?, ?> type, String id) {
        if (inputs != null) {
            inputs.add(Key.specPrefix(type.kind()) + id);
        }
        return names.nameOf(type, id);
    }

    /** Returns a context that records what a view is built from. */
    ViewContext recording(ViewInputs record, Set<Long> online) {
        ViewContext context = new ViewContext(resources.at(record), live, quorumSource);
        context.inputs = record;
        context.names = resources;
        context.onlineUsers = online;
        return context;
    }

    /** Says that the view which is being built will be another one at a time, unless that has passed. */
    public void changesAt(Instant time) {
        if (inputs != null) {
            inputs.changesAt(time);
        }
    }

    /** Returns whether the user with this number has a connection. */
    public boolean isOnline(long number) {
        if (inputs != null) {
            inputs.add(ViewInputs.online(number));
        }
        return onlineUsers().contains(number);
    }

    public Resources resources() {
        return resources;
    }

    public LiveState live() {
        return live;
    }

    public ClusterMetrics metrics() {
        return live.metrics();
    }

    public String caDigest() {
        return live.caDigest().get();
    }

    public QuorumState quorum() {
        if (quorum == null) {
            quorum = quorumSource.get();
        }
        return quorum;
    }

    /** Returns the numbers of the users who have a connection. */
    public Set<Long> onlineUsers() {
        if (onlineUsers == null) {
            onlineUsers = metrics().online();
        }
        return onlineUsers;
    }

    /** Returns the view of a resource for a list, which leaves it out if it needs an unreadable row. */
    public Stream<Record> ifReadable(Resource<?, ?> resource) {
        return orOmit(() -> of(resource));
    }

    /** Returns an item of a list, or omits it if it needs an unreadable row. */
    public <T> Stream<T> orOmit(Supplier<T> item) {
        Optional<T> result = resources.faults().isolate(item);
        omitted |= result.isEmpty();
        return result.stream();
    }

    /** Returns a page of a list, which is marked as incomplete if an item was omitted. */
    public <T> ResourceList<T> page(List<T> items, Optional<String> next) {
        return new ResourceList<>(
                items, next, resources.view().revision(), Optional.of(true).filter(_ -> omitted));
    }

    void markIncomplete() {
        omitted = true;
    }

    /** Returns whether a list has omitted an item. */
    public boolean hasOmitted() {
        return omitted;
    }
}
