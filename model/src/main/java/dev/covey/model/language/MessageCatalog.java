package dev.covey.model.language;

import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The texts that VPN users read, in one language. Immutable.
 *
 * <p>A language is one resource beside this class, named after its ISO 639-1 code, such as {@code ru.properties}. A
 * text that the file lacks is shown in English.
 */
public final class MessageCatalog {
    /** Bounds the work for one Accept-Language header. */
    private static final int MAX_RANGES = 16;

    /** RFC 9110, 12.5.4. The groups are the language without its region, and the weight. */
    private static final Pattern RANGE =
            Pattern.compile("([a-z]{2})(?:[-_][\\w-]*)?(?:\\s*;\\s*q=([01](?:\\.\\d{0,3})?))?");

    private static final Pattern PLACEHOLDER = Pattern.compile("\\{(\\d)}");
    private static final String LEFT_TO_RIGHT_MARK = Character.toString(0x200e);

    /** The catalogue that has every text. */
    public static final MessageCatalog ENGLISH = load("en", new Properties()).orElseThrow();

    /** A class path cannot be listed, so every code is tried once. */
    private static final Map<String, MessageCatalog> ALL = Stream.of(Locale.getISOLanguages())
            .flatMap(code -> load(code, ENGLISH.texts).stream())
            .collect(Collectors.toUnmodifiableMap(MessageCatalog::language, catalog -> catalog));

    private final String language;
    private final Properties texts;

    private MessageCatalog(String language, Properties texts) {
        this.language = language;
        this.texts = texts;
    }

    private static Optional<MessageCatalog> load(String language, Properties defaults) {
        try (InputStream in = MessageCatalog.class.getResourceAsStream(language + ".properties")) {
            if (in == null) {
                return Optional.empty();
            }
            Properties texts = new Properties(defaults);
            texts.load(new InputStreamReader(in, StandardCharsets.UTF_8));
            return Optional.of(new MessageCatalog(language, texts));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the codes of all languages, sorted. */
    public static List<String> languages() {
        return ALL.keySet().stream().sorted().toList();
    }

    /**
     * Returns the language that a client prefers, or else the default language, or else English.
     *
     * @param acceptLanguage the value of the client's header; malformed parts are ignored
     */
    public static MessageCatalog choose(String acceptLanguage, String defaultLanguage) {
        String best = defaultLanguage;
        double bestWeight = 0;
        for (String part : acceptLanguage.toLowerCase(Locale.ROOT).split(",", MAX_RANGES)) {
            Matcher range = RANGE.matcher(part.strip());
            if (range.matches() && ALL.containsKey(range.group(1))) {
                double weight = range.group(2) == null ? 1 : Double.parseDouble(range.group(2));
                if (weight > bestWeight) {
                    best = range.group(1);
                    bestWeight = weight;
                }
            }
        }
        return ALL.getOrDefault(best, ENGLISH);
    }

    /** Returns the ISO 639-1 code. */
    public String language() {
        return language;
    }

    /** Returns {@code ltr} or {@code rtl}, as HTML names the direction of writing. */
    public String direction() {
        return text("direction");
    }

    /** Returns a plain text with the arguments in place of {0}, {1} and so on. Throws if English lacks the key. */
    public String text(String key, Object... arguments) {
        return PLACEHOLDER
                .matcher(Objects.requireNonNull(texts.getProperty(key), key))
                .replaceAll(
                        found -> Matcher.quoteReplacement(String.valueOf(arguments[Integer.parseInt(found.group(1))])));
    }

    /** Marks a text such as a date, whose parts a right-to-left sentence would otherwise show in reverse order. */
    public String leftToRight(String text) {
        return direction().equals("rtl") ? LEFT_TO_RIGHT_MARK + text + LEFT_TO_RIGHT_MARK : text;
    }
}
