package dev.covey.simulation.worker;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Where each singleton truly runs, at every moment, and which ran twice. For one thread. */
public final class SingletonOverlapDetector {

    private final Map<String, Set<String>> places = new TreeMap<>();
    private final List<String> breaches = new ArrayList<>();

    void now(String machine, String singleton, boolean runs) {
        Set<String> all = places.computeIfAbsent(singleton, _ -> new TreeSet<>());
        boolean _ = runs ? all.add(machine) : all.remove(machine);
        if (all.size() > 1) {
            breaches.add("singleton " + singleton + " runs on " + all);
        }
    }

    void none(String machine) {
        places.values().forEach(all -> all.remove(machine));
    }

    /** The singletons that ran twice. */
    public List<String> breaches() {
        return List.copyOf(breaches);
    }
}
