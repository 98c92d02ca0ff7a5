package dev.covey.e2e.rules;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class CommandAreasTest {

    @ParameterizedTest
    @CsvSource({
        "'', cluster vpn guests elastic",
        "cluster, vpn guests elastic",
        "vpn, guests elastic",
        "guests, vpn elastic"
    })
    void theCommandsOfAnAreaUseOnlyTheAreasBelowIt(String area, String forbidden) {
        List<Dependency> uses = CompiledClasses.written()
                .filter(type -> areaOf(type).equals(area))
                .flatMap(type -> type.getDirectDependenciesFromSelf().stream())
                .toList();

        assertThat(uses)
                .isNotEmpty()
                .noneMatch(use -> List.of(forbidden.split(" ")).contains(areaOf(use.getTargetClass())));
    }

    /** Returns the area of a command, "" for what all share, and the package of any other class. */
    private static String areaOf(JavaClass type) {
        return type.getPackageName().isEmpty()
                ? "primitive"
                : type.getPackageName().replaceFirst("^dev\\.covey\\.cli\\.command\\.?(\\w*).*", "$1");
    }
}
