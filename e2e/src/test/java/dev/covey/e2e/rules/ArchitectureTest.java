package dev.covey.e2e.rules;

import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import dev.covey.master.platform.operations.RecurringOperation;
import dev.covey.model.ResourceSpec;
import dev.covey.model.catalog.KindCatalog;
import dev.covey.runtime.control.Controller;
import dev.covey.runtime.control.Effect;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class ArchitectureTest {

    private static final String PLATFORM = "dev.covey.master.platform.";

    /** The areas of the master and the agent, each with those that it may use. */
    private static final Map<String, Set<String>> AREAS = Map.of(
            "platform",
            Set.of(),
            "cluster",
            Set.of("platform"),
            "vpn",
            Set.of("platform", "cluster"),
            "guests",
            Set.of("platform", "cluster"),
            "elastic",
            Set.of("platform", "cluster", "vpn", "guests"));

    @Test
    void theRulesFindTheCompiledClasses() {
        assertThat(CompiledClasses.written()).hasSizeGreaterThan(20);
    }

    @Test
    void packagesHaveNoCycles() {
        slices().matching("dev.covey.(**)")
                .should()
                .beFreeOfCycles()
                .because("a package must be understood without the ones that use it; move what both"
                        + " need into a package of its own, or turn one direction into a"
                        + " port")
                .check(CompiledClasses.ALL);
    }

    @Test
    void featuresHaveNoCycles() {
        slices().assignedFrom(new Features())
                .should()
                .beFreeOfCycles()
                .because("a sub-package is part of its feature; move what two features need into a feature below"
                        + " both, or turn one direction into an interface")
                .check(CompiledClasses.ALL);
    }

    /** Assigns each class of the master and the agent to its feature, which includes all its sub-packages. */
    private static final class Features implements SliceAssignment {
        /** The areas vpn and elastic are one feature each; the others hold several. */
        private static final Pattern FEATURE =
                Pattern.compile("dev\\.covey\\.((?:master|agent)\\.(?:(?:cluster|guests|platform)\\.)?\\w+)(?:\\..*)?");

        @Override
        public SliceIdentifier getIdentifierOf(JavaClass type) {
            Matcher feature = FEATURE.matcher(type.getPackageName());
            return feature.matches() ? SliceIdentifier.of(feature.group(1)) : SliceIdentifier.ignore();
        }

        @Override
        public String getDescription() {
            return "features";
        }
    }

    @Test
    void dependenciesPointFromTheProductsToTheCore() {
        RuleViolations violations = new RuleViolations(
                "one-direction",
                "platform <- cluster <- vpn and guests <- elastic; let the product implement an interface of the core");
        assertThat(usesAmongAreas("(?:master|agent)"))
                .isNotEmpty()
                .filteredOn(use -> !mayUse(use))
                .allSatisfy(use -> violations.add(outermost(use.getOriginClass()), use.getDescription()));
        violations.assertNone();
    }

    /** Products may read each other's records, as they may read any row of the store. */
    @Test
    void theCoreReadsNoRecordsOfAProduct() {
        RuleViolations violations = new RuleViolations(
                "product-record", "the core knows no product; ask the products through an interface");
        usesAmongAreas("model")
                .filter(use -> Set.of("platform", "cluster").contains(area(use.getOriginClass()))
                        && !Set.of("platform", "cluster").contains(area(use.getTargetClass())))
                .forEach(use -> violations.add(outermost(use.getOriginClass()), use.getDescription()));
        violations.assertNone();
    }

    /** Returns the uses that lead from an area of the master or the agent to another area of some modules. */
    private static Stream<Dependency> usesAmongAreas(String modules) {
        return CompiledClasses.written()
                .filter(type ->
                        type.getName().matches("dev\\.covey\\.(master|agent)\\..*") && AREAS.containsKey(area(type)))
                .flatMap(type -> type.getDirectDependenciesFromSelf().stream())
                .filter(use -> use.getTargetClass().getName().matches("dev\\.covey\\." + modules + "\\..*")
                        && AREAS.containsKey(area(use.getTargetClass())));
    }

    private static boolean mayUse(Dependency use) {
        String from = area(use.getOriginClass());
        String to = area(use.getTargetClass());
        return from.equals(to) || AREAS.getOrDefault(from, Set.of()).contains(to);
    }

    private static String area(JavaClass type) {
        return type.getName().split("\\.")[3];
    }

    private static String outermost(JavaClass type) {
        return type.getName().split("\\$")[0];
    }

    @Test
    void everyEffectHasAHandler() {
        String wiring = RepositoryFiles.files("Product.java", "ClusterCore.java").stream()
                .map(RepositoryFiles::text)
                .collect(Collectors.joining());
        assertThat(implementations(Effect.class))
                .isNotEmpty()
                .allMatch(effect -> wiring.contains(effect.getSimpleName() + ".class,"));
    }

    @Test
    void everySpecificationBelongsToAKind() {
        assertThat(implementations(ResourceSpec.class))
                .isNotEmpty()
                .allMatch(spec -> KindCatalog.ALL.stream().anyMatch(kind -> spec.isAssignableTo(kind.specType())));
    }

    @Test
    void controllersDoNotDependOnEachOther() {
        List<JavaClass> controllers = implementations(Controller.class);
        assertThat(controllers)
                .isNotEmpty()
                .allSatisfy(controller -> assertThat(controller.getDirectDependenciesFromSelf())
                        .noneMatch(use -> controllers.contains(use.getTargetClass())));
    }

    private static List<JavaClass> implementations(Class<?> port) {
        return CompiledClasses.written()
                .filter(type -> type.isAssignableTo(port) && !type.isInterface())
                .toList();
    }

    /** Returns the controllers and the package-private classes that they use, at any depth. */
    private static Set<JavaClass> planningCode() {
        Set<JavaClass> found = new HashSet<>(implementations(Controller.class));
        found.addAll(implementations(RecurringOperation.class));
        Deque<JavaClass> open = new ArrayDeque<>(found);
        while (!open.isEmpty()) {
            for (Dependency use : open.pop().getDirectDependenciesFromSelf()) {
                JavaClass target = use.getTargetClass();
                if (target.getName().startsWith("dev.covey.")
                        && !target.getModifiers().contains(JavaModifier.PUBLIC)
                        && found.add(target)) {
                    open.push(target);
                }
            }
        }
        return found;
    }

    @Test
    void controllersOnlyPlan() {
        RuleViolations violations = new RuleViolations(
                "pure-control",
                "a controller turns a view and a time into a plan, so that it can be"
                        + " simulated; put what acts or waits into an effect");
        List<String> acting = List.of(
                "java.net.",
                "java.nio.file.",
                "java.nio.channels.",
                "java.util.concurrent.locks.",
                PLATFORM + "api.",
                PLATFORM + "http.",
                PLATFORM + "dispatch.",
                "dev.covey.master.cluster.membership.ssh.");
        planningCode().forEach(type -> forbid(type, acting, violations));
        violations.assertNone();
    }

    @Test
    void theKeyValuePackageUsesNoClockIoOrLibrary() {
        RuleViolations violations = new RuleViolations(
                "pure-kv",
                "applying an entry must give the same result on every member and in every"
                        + " test: no clock, no input or output, no library");
        List<String> allowed = List.of(
                "dev.covey.runtime.keyspace.",
                "java.lang.",
                "java.util.",
                "java.nio.",
                "java.io.",
                "java.security.",
                "org.jspecify.",
                "[");
        List<String> barred = List.of(
                "java.util.concurrent.",
                "java.util.logging.",
                "java.nio.file.",
                "java.nio.channels.",
                "java.io.File",
                "java.io.RandomAccessFile");
        CompiledClasses.written()
                .filter(type -> CompiledClasses.within(type.getPackageName(), List.of("runtime.keyspace")))
                .flatMap(type -> type.getDirectDependenciesFromSelf().stream())
                .filter(use -> !startsWith(use, allowed) || startsWith(use, barred))
                .forEach(use -> violations.add(use.getOriginClass().getName(), use.getDescription()));
        violations.assertNone();
    }

    private static boolean startsWith(Dependency use, List<String> prefixes) {
        return prefixes.stream().anyMatch(use.getTargetClass().getName()::startsWith);
    }

    private static void forbid(JavaClass type, List<String> prefixes, RuleViolations violations) {
        type.getDirectDependenciesFromSelf().stream()
                .filter(use -> startsWith(use, prefixes))
                .forEach(use -> violations.add(type.getName(), use.getDescription()));
    }
}
