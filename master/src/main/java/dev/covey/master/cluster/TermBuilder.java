package dev.covey.master.cluster;

import dev.covey.master.platform.metrics.NodeLiveness;
import dev.covey.runtime.control.Controller;
import dev.covey.runtime.control.ControllerEngine;
import dev.covey.runtime.control.Effect;
import dev.covey.runtime.control.EffectExecutor;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/** Collects the controllers and effects of one leader term. Fill it on one thread; afterwards it is thread-safe. */
public final class TermBuilder {
    private final MasterContext context;
    private final NodeLiveness liveness;
    private final List<Controller> controllers = new ArrayList<>();
    private final List<Controller> last = new ArrayList<>();
    private final Map<Class<? extends Effect>, EffectExecutor> effects = new LinkedHashMap<>();
    private final List<BiConsumer<ControllerEngine, String>> nodeListeners = new ArrayList<>();

    TermBuilder(MasterContext context, NodeLiveness liveness) {
        this.context = context;
        this.liveness = liveness;
    }

    /** Returns what lasts across leader terms. */
    public MasterContext context() {
        return context;
    }

    /** Returns when each node was last heard in this term. */
    public NodeLiveness liveness() {
        return liveness;
    }

    /** Adds controllers. A new term runs them for the first time in the order in which they were added. */
    public void add(Controller... more) {
        controllers.addAll(List.of(more));
    }

    /** Adds controllers with very many keys. A new term runs them after all others. */
    public void addLast(Controller... more) {
        last.addAll(List.of(more));
    }

    /** Sets what carries out the effects of one type. */
    public void handle(Class<? extends Effect> type, EffectExecutor executor) {
        effects.put(type, executor);
    }

    /** Adds a listener that is given the id of each node that responds again after being unresponsive. */
    public void onNodeHeard(BiConsumer<ControllerEngine, String> listener) {
        nodeListeners.add(listener);
    }

    /** Returns all controllers. */
    public List<Controller> controllers() {
        return Stream.concat(controllers.stream(), last.stream()).toList();
    }

    /** Returns an executor for all effects. */
    public EffectExecutor effects() {
        return (effect, scope) -> effects.entrySet().stream()
                .filter(each -> each.getKey().isInstance(effect))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("no handler for " + effect.id()))
                .getValue()
                .start(effect, scope);
    }

    /** Calls the listeners for a node that is heard again. */
    public void nodeHeard(ControllerEngine engine, String node) {
        nodeListeners.forEach(listener -> listener.accept(engine, node));
    }
}
