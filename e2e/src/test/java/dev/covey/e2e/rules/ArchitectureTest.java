package dev.covey.e2e.rules;

import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import dev.covey.master.platform.operations.RecurringOperation;
import dev.covey.runtime.control.Controller;
import dev.covey.runtime.control.Effect;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

final class ArchitectureTest {

    private static final String PLATFORM = "dev.covey.master.platform.";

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
    void thePlatformDependsOnNoFeature() {
        assertThat(CompiledClasses.written()
                        .filter(type -> type.getName().startsWith(PLATFORM))
                        .flatMap(type -> type.getDirectDependenciesFromSelf().stream())
                        .filter(use -> startsWith(use, List.of("dev.covey.master."))))
                .isNotEmpty()
                .allMatch(use -> startsWith(use, List.of(PLATFORM)));
    }

    @Test
    void everyEffectHasAHandler() {
        String wiring = RepositoryFiles.text(Path.of("master/src/main/java/dev/covey/master/wiring/LeaderTerm.java"));
        assertThat(implementations(Effect.class))
                .isNotEmpty()
                .allMatch(effect -> wiring.contains("case " + effect.getSimpleName() + " "));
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
