package dev.covey.cli.apply;

import static org.assertj.core.api.Assertions.assertThat;

import dev.covey.cli.api.Api;
import java.util.List;
import org.junit.jupiter.api.Test;

final class DeclaredKindTest {

    @Test
    void aNewCollectionIsAKindThatFollowsTheKnownOnes() {
        List<DeclaredKind> kinds = DeclaredKind.declared(List.of("scaling-policies", "mailboxes", "volumes"));

        assertThat(kinds)
                .map(DeclaredKind::word)
                .endsWith("volume", "cluster", "mailbox", "scaling-policy", "firewall");
        assertThat(kinds)
                .filteredOn(kind -> kind.word().equals("mailbox"))
                .singleElement()
                .matches(kind -> kind.isNamed() && kind.createPaths().equals(List.of("/v1/clusters/self/mailboxes")));
    }

    @Test
    void aFieldThatIsNamedLikeAKindRefersToIt() {
        assertThat(FieldRules.target("splitList")).isEqualTo(DeclaredKind.of("split-list"));
        assertThat(FieldRules.target("routes")).isEqualTo(DeclaredKind.of("route"));
        assertThat(FieldRules.target("user")).isEmpty();
    }

    @Test
    void anIncompleteImageIsLeftAlone() {
        DeclaredKind image = DeclaredKind.of("image").orElseThrow();

        assertThat(image.whyUnmanaged(new Api.Image().complete(false).json())).isPresent();
        assertThat(image.whyUnmanaged(new Api.Image().complete(true).json())).isEmpty();
    }
}
