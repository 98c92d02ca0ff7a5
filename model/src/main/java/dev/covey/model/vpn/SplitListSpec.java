package dev.covey.model.vpn;

import dev.covey.model.Destination;
import dev.covey.model.FieldChecks;
import dev.covey.model.ResourceSpec;
import dev.covey.model.Setting;
import dev.covey.model.ValueFormat;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Destinations that bypass the VPN, or that are the only ones to go through it.
 *
 * @param domains Domains, each with its subdomains.
 * @param networks Addresses and address ranges (CIDR).
 * @param countries Two-letter country codes (ISO 3166). Each replaces {country} in the sources.
 * @param sources URLs of text files with one domain or address range on each line. Viewers can read the URLs.
 * @param refreshMinutes How often the sources are downloaded.
 */
public record SplitListSpec(
        @Setting(byDefault = "[]", option = "--domain", label = "HOST")
        List<String> domains,

        @Setting(byDefault = "[]", option = "--network", label = "CIDR")
        List<String> networks,

        @Setting(byDefault = "[]", option = "--country", label = "CODE")
        List<String> countries,

        @Setting(byDefault = "[]", option = "--source", label = "URL") @Destination
        List<String> sources,

        @Setting(byDefault = "1440", option = "--refresh", format = ValueFormat.MINUTES, min = 10, max = 43_200)
        int refreshMinutes)
        implements ResourceSpec {

    /** The most lists in a cluster. Every master keeps all of them in memory. */
    public static final int MAX_LISTS = 16;

    private static final String COUNTRY = "{country}";

    public SplitListSpec {
        domains = checked(
                "domains",
                domains,
                1000,
                "domains such as example.org",
                text -> SplitEntries.domain(text).isPresent());
        networks = checked(
                "networks",
                networks,
                1000,
                "address ranges such as 203.0.113.0/24",
                text -> SplitEntries.network(text).isPresent());
        countries =
                checked("countries", countries, 32, "two-letter codes such as de", text -> text.matches("[A-Za-z]{2}"));
        sources = List.copyOf(sources);
        FieldChecks.maxCount("sources", sources.size(), 8);
        FieldChecks.require(
                sources.stream().allMatch(SplitListSpec::isUrl),
                "sources",
                "must be http or https URLs of at most 512 characters, without a user name or password.");
        boolean perCountry = sources.stream().anyMatch(source -> source.contains(COUNTRY));
        FieldChecks.require(
                perCountry || countries.isEmpty(),
                "sources",
                "must include a URL with {country} in it, which gives each country's networks.");
        FieldChecks.require(
                !perCountry || !countries.isEmpty(), "countries", "is required for a source with {country} in it.");
        FieldChecks.require(
                domains.size() + networks.size() + sources.size() > 0,
                "domains",
                "is required for a list without networks and sources.");
        FieldChecks.range("refreshMinutes", refreshMinutes, 10, 43_200);
    }

    /** Returns the URLs to download, with the countries filled in. */
    public List<String> urls() {
        return sources.stream()
                .flatMap(source -> source.contains(COUNTRY)
                        ? countries.stream().map(code -> source.replace(COUNTRY, code.toLowerCase(Locale.ROOT)))
                        : Stream.of(source))
                .distinct()
                .toList();
    }

    private static List<String> checked(
            String field, List<String> values, int most, String allowed, Predicate<String> valid) {
        FieldChecks.maxCount(field, values.size(), most);
        values.forEach(value -> FieldChecks.that(valid.test(value), field, allowed, value));
        return List.copyOf(values);
    }

    private static boolean isUrl(String source) {
        try {
            URI uri = new URI(source.replace(COUNTRY, "de"));
            return source.length() <= 512
                    && source.matches("https?://\\p{Graph}+")
                    && uri.getHost() != null
                    && uri.getPort() <= 65_535
                    && uri.getRawUserInfo() == null;
        } catch (URISyntaxException e) {
            return false;
        }
    }
}
