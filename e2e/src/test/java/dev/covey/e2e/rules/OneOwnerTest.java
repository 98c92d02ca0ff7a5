package dev.covey.e2e.rules;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import dev.covey.master.platform.claims.ClaimRegistry;
import dev.covey.model.ResourceSpec;
import dev.covey.model.claims.Claimant;
import java.lang.reflect.ParameterizedType;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** No feature goes around the guard for outgoing requests or the registry of claims (decisions 91 and 92). */
final class OneOwnerTest {

    private static final Pattern POLICY = Pattern.compile(".*\\.OutboundPolicy\\.(resolve|connect|objection)");

    /** The classes that a rule matches although it does not concern them, each with the reason. */
    private static final Map<String, String> EXEMPT = Map.of(
            "DnsListener",
            "It only listens.",
            "ForwardOnlyResolver",
            "It asks the kernel for a route, and sends nothing.",
            "CloudServerSpec",
            "Its ports and its address are a cloud's.",
            "ExitSpec",
            "It only sends from an address, which any number of programs can do.",
            "LinkedClusterSpec",
            "Its addresses are another cluster's.",
            "SegmentSpec",
            "It is a part of a network, which has claimed the range.");

    /** The members that make or prepare a connection, in the JDK and in the masters' libraries. */
    private static final Pattern DIALS = Pattern.compile(String.join(
            "|",
            "java\\.net\\.(Datagram)?Socket\\.(<init>|connect)",
            "java\\.nio\\.channels\\.\\w*(Socket|Datagram)Channel\\.(open|connect)",
            "javax\\.net\\.(ssl\\.SSL)?SocketFactory\\.createSocket",
            "org\\.apache\\.sshd\\.client\\.SshClient\\.connect",
            "org\\.xbill\\.DNS\\.\\w*(Resolver|Lookup)\\.<init>",
            "org\\.shredzone\\.acme4j\\.Session\\.<init>",
            ".*Transport\\.(connect|send)"));

    private static final Pattern OTHER_CLIENTS = Pattern.compile(
            "java\\.net\\.http\\.HttpClient\\..*|java\\.net\\.URL\\.(open.*|getContent)|com\\.nimbusds\\..*(Remote|Retriever|JWKSourceBuilder).*");

    private static Stream<JavaAccess<?>> accesses(Pattern target) {
        return CompiledClasses.written()
                .filter(type -> CompiledClasses.within(type.getPackageName(), List.of("master", "node", "importer")))
                .flatMap(type -> type.getAccessesFromSelf().stream())
                .filter(use -> target.matcher(use.getTargetOwner().getName() + "." + use.getName())
                        .matches());
    }

    private static String outerName(JavaClass type) {
        return type.getName().replaceFirst("\\$.*", "");
    }

    @Test
    void thereIsOneHttpClient() {
        var violations = new RuleViolations("http-client", "it checks no address; use OutboundRequest");
        accesses(OTHER_CLIENTS)
                .forEach(use -> violations.add(use.getOriginOwner().getName(), use.getDescription()));
        violations.assertNone();
    }

    @Test
    void whateverConnectsFromAMasterAsksThePolicy() {
        var violations =
                new RuleViolations("dial", "a host from input may be internal; get its address from OutboundPolicy");
        Set<String> asking =
                accesses(POLICY).map(use -> outerName(use.getOriginOwner())).collect(Collectors.toSet());
        accesses(DIALS)
                .filter(use -> CompiledClasses.within(use.getOriginOwner().getPackageName(), List.of("master")))
                .filter(use -> !asking.contains(outerName(use.getOriginOwner())))
                .filter(use -> !EXEMPT.containsKey(use.getOriginOwner().getSimpleName()))
                .forEach(use -> violations.add(use.getOriginOwner().getName(), use.getDescription()));
        violations.assertNone();
    }

    @Test
    void aSpecificationWithAPortOrAnAddressClaimsIt() {
        var violations = new RuleViolations("claimant", "two features could get the same one; implement Claimant");
        CompiledClasses.written()
                .filter(type -> type.isRecord()
                        && type.isAssignableTo(ResourceSpec.class)
                        && !type.isAssignableTo(Claimant.class))
                .filter(type -> !EXEMPT.containsKey(type.getSimpleName()))
                .forEach(type -> components(type.reflect(), 0)
                        .filter(name ->
                                name.matches("(ports?|range|subnet|address(es)?|\\w+(Ports?|Range|Address(es)?))"))
                        .forEach(name -> violations.add(type.getName(), name)));
        violations.assertNone();
    }

    /** Returns the names of a record's components and of those of the records in it. */
    private static Stream<String> components(java.lang.reflect.Type type, int depth) {
        if (type instanceof ParameterizedType generic) {
            return Stream.of(generic.getActualTypeArguments()).flatMap(each -> components(each, depth));
        }
        return type instanceof Class<?> raw && raw.isRecord() && depth < 4
                ? Stream.of(raw.getRecordComponents())
                        .flatMap(each ->
                                Stream.concat(Stream.of(each.getName()), components(each.getGenericType(), depth + 1)))
                : Stream.empty();
    }

    @Test
    void theRegistryAsksEveryClaimant() {
        assertThat(CompiledClasses.written().filter(type -> type.isRecord() && type.isAssignableTo(Claimant.class)))
                .isNotEmpty()
                .allSatisfy(type -> assertThat(ClaimRegistry.CLAIMANTS)
                        .as(type.getName())
                        .anyMatch(kind -> type.isAssignableTo(kind.spec())));
    }
}
