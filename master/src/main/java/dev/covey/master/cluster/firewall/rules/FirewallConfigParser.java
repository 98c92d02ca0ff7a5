package dev.covey.master.cluster.firewall.rules;

import dev.covey.master.cluster.firewall.rules.FirewallConfig.Section;
import dev.covey.model.FieldChecks;
import dev.covey.model.Problem;
import dev.covey.model.ProblemException;
import dev.covey.model.net.CidrBlock;
import dev.covey.wire.v1.FirewallRule;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Parses the sections of a firewall configuration. Single-use. */
final class FirewallConfigParser {
    private static final int MAX_LENGTH = 128 * 1024;
    private static final int MAX_LINE_LENGTH = 500;
    private static final int MAX_RULES = 2000;
    private static final String NAME = "[A-Za-z][\\w-]{0,62}";
    private static final Pattern HEADING = Pattern.compile(
            "(?i)\\[(OPTIONS|RULES|ALIASES|(?:IPSET|GROUP) " + NAME + "|(?:NODE|INSTANCE|CLUSTER) .{1,128})]");
    private static final Pattern OPTION = Pattern.compile("(\\w+) ?: ?(.*)");
    private static final Pattern RATE = Pattern.compile("rate=([1-9][0-9]?|100)/(second|minute|hour)");

    /** In reading order: a section may use what the kinds before it define. */
    private enum SectionKind {
        ALIASES,
        IPSET,
        GROUP,
        OPTIONS,
        RULES,
        NODE,
        INSTANCE,
        CLUSTER
    }

    private record Heading(SectionKind kind, String name) {
        String title() {
            return (kind + " " + name).strip();
        }
    }

    private record Line(int number, String text) {}

    private final Section shared = newSection("OPTIONS");
    private final Map<String, Section> sections = new TreeMap<>();
    private final Map<String, Section> groups = new HashMap<>();
    private final Map<String, List<String>> addresses = new HashMap<>();
    private final Set<String> references = new TreeSet<>();
    private int logsPerHour = 3600;
    private int logBurst = 5;
    private int ruleCount;
    private int lineNumber;

    FirewallConfig parse(String text) {
        FieldChecks.require(text.length() <= MAX_LENGTH, "text", "must have at most 131072 characters.");
        try {
            split(text).forEach(this::read);
        } catch (ProblemException e) {
            throw new ProblemException(new Problem.Malformed(
                    "firewall_syntax",
                    "Line %d: %s".formatted(lineNumber, e.problem().message())));
        }
        return new FirewallConfig(shared, sections, addresses, references, logsPerHour, logBurst);
    }

    private Map<Heading, List<Line>> split(String text) {
        Map<Heading, List<Line>> blocks =
                new TreeMap<>(Comparator.comparing(Heading::kind).thenComparing(Heading::name));
        List<Line> block = new ArrayList<>();
        for (String raw : text.lines().toList()) {
            lineNumber++;
            FieldChecks.text("line", raw.replace('\t', ' ').strip(), 0, MAX_LINE_LENGTH);
            String line = raw.split("#", 2)[0].strip().replaceAll("\\s+", " ");
            if (line.startsWith("[")) {
                block = blocks.computeIfAbsent(heading(line), _ -> new ArrayList<>());
            } else if (!line.isEmpty() && !line.startsWith("|")) {
                FieldChecks.that(!blocks.isEmpty(), "line", "a heading such as [RULES]", line);
                block.add(new Line(lineNumber, line));
            }
        }
        return blocks;
    }

    private static Heading heading(String line) {
        Matcher heading = HEADING.matcher(line);
        FieldChecks.that(
                heading.matches(),
                "heading",
                "[OPTIONS], [RULES], [ALIASES] or [IPSET|GROUP|NODE|INSTANCE|CLUSTER name]",
                line);
        String[] words = heading.group(1).split(" ", 2);
        return new Heading(SectionKind.valueOf(words[0].toUpperCase(Locale.ROOT)), words.length > 1 ? words[1] : "");
    }

    private void read(Heading heading, List<Line> lines) {
        Consumer<String> reader = switch (heading.kind()) {
            case ALIASES -> this::alias;
            case IPSET -> {
                List<String> members = new ArrayList<>();
                addresses.put("+" + heading.name(), members);
                yield line -> members.addAll(member(line));
            }
            case GROUP -> {
                Section group = newSection(heading.title());
                groups.put(heading.name(), group);
                yield line -> add(group, rules(heading, line));
            }
            case OPTIONS, RULES -> line -> entry(heading, shared, line);
            case NODE, INSTANCE, CLUSTER -> {
                String reference = heading.kind().name().toLowerCase(Locale.ROOT) + ":" + heading.name();
                Section section = newSection(heading.title());
                references.add(reference);
                sections.put(reference, section);
                yield line -> entry(heading, section, line);
            }
        };
        for (Line line : lines) {
            lineNumber = line.number();
            reader.accept(line.text());
        }
    }

    private static Section newSection(String title) {
        return new Section(title, new HashMap<>(), new ArrayList<>());
    }

    private void alias(String line) {
        FieldChecks.that(line.matches(NAME + " \\S+"), "alias", "NAME ADDRESS", line);
        String[] words = line.split(" ");
        CidrBlock.parse("address", words[1]);
        FieldChecks.require(
                addresses.put(words[0], List.of(words[1])) == null, "alias", "'" + words[0] + "' is defined twice.");
    }

    /** Checks a network, alias or reference, and returns what it stands for. */
    private List<String> member(String word) {
        if (FirewallInventory.isReference(word)) {
            references.add(word);
        } else if (word.matches(NAME)) {
            FieldChecks.require(addresses.containsKey(word), "alias", "'" + word + "' is not defined under [ALIASES].");
        } else {
            FieldChecks.that(!word.contains("-"), "range", "a network such as 192.0.2.0/28", word);
            CidrBlock.parse("address", word);
        }
        return addresses.getOrDefault(word, List.of(word));
    }

    private void entry(Heading heading, Section section, String line) {
        Matcher option = OPTION.matcher(line);
        if (option.matches()) {
            option(heading, option.group(1), option.group(2));
            FieldChecks.require(
                    section.options().put(option.group(1), option.group(2)) == null,
                    option.group(1),
                    "is given twice.");
        } else if (line.matches("(?i)GROUP .*")) {
            String name = line.split(" ", 2)[1];
            FieldChecks.require(
                    groups.containsKey(name), "group", "'" + name + "' is not defined. Add a section [GROUP name].");
            add(section, Objects.requireNonNull(groups.get(name)).rules());
        } else {
            add(section, rules(heading, line));
        }
    }

    private void add(Section section, List<FirewallRule> rules) {
        ruleCount += rules.size();
        FieldChecks.maxCount("rules", ruleCount, MAX_RULES);
        section.rules().addAll(rules);
    }

    private List<FirewallRule> rules(Heading heading, String line) {
        // Proxmox VE 8 prefixes the datacenter's aliases and sets with "dc/".
        List<FirewallRule> rules = FirewallRuleParser.parse(line.replaceAll("(?<=[ ,+])dc/(?=\\w)", ""));
        Stream.of(rules.getFirst().getSource(), rules.getFirst().getDestination())
                .filter(list -> !list.isEmpty())
                .flatMap(list -> Stream.of(list.split(",", -1)))
                .forEach(this::checkSelector);
        return rules.stream()
                .map(rule -> rule.toBuilder()
                        .setSection(heading.title())
                        .setLine(lineNumber)
                        .build())
                .toList();
    }

    private void checkSelector(String word) {
        if (word.startsWith("+")) {
            FieldChecks.require(
                    addresses.containsKey(word) || word.equals(FirewallCompiler.NODES),
                    "address set",
                    "'" + word + "' is not defined. Add a section [IPSET name].");
        } else {
            member(word);
        }
    }

    private void option(Heading heading, String name, String value) {
        switch (name) {
            case "enable" -> FieldChecks.that(value.matches("[01]"), name, "0 or 1", value);
            case "policy_in", "policy_out" -> FirewallRuleParser.action(value);
            case "log_level_in", "log_level_out" -> FirewallRuleParser.logs(value);
            case "log_ratelimit" -> {
                FieldChecks.require(heading.kind() == SectionKind.OPTIONS, name, "belongs under [OPTIONS].");
                Stream.of(value.split(",", -1)).forEach(this::rateLimit);
            }
            default ->
                FieldChecks.that(
                        false,
                        "option",
                        "enable, policy_in, policy_out, log_level_in, log_level_out or" + " log_ratelimit",
                        name);
        }
    }

    private void rateLimit(String part) {
        Matcher rate = RATE.matcher(part);
        if (rate.matches()) {
            int unitsPerHour = switch (rate.group(2)) {
                case "second" -> 3600;
                case "minute" -> 60;
                default -> 1;
            };
            logsPerHour = Integer.parseInt(rate.group(1)) * unitsPerHour;
        } else if (part.matches("burst=([1-9][0-9]?|100)")) {
            logBurst = Integer.parseInt(part.substring("burst=".length()));
        } else {
            FieldChecks.that(
                    part.equals("enable=1"),
                    "log_ratelimit",
                    "like rate=1/second,burst=5, with numbers up to 100",
                    part);
        }
    }
}
