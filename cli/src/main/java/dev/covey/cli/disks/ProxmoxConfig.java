package dev.covey.cli.disks;

import dev.covey.cli.client.CliException;
import dev.covey.cli.client.ExitCode;
import dev.covey.cli.output.CellFormatter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The configuration of a virtual machine of Proxmox VE, as qm.conf(5) describes it. It is untrusted. Pure.
 *
 * @param settings the current ones, in the order of the file
 * @param sections the names of its snapshots, and of special sections such as {@code PENDING}
 */
public record ProxmoxConfig(Map<String, String> settings, List<String> sections) {

    private static final Pattern SETTING = Pattern.compile("([a-z][a-z0-9_-]*):\\s*(.*)");
    private static final Pattern SECTION = Pattern.compile("\\[(.+)]");

    /** Reads the text of a file. Its comments are the machine's description. */
    public static ProxmoxConfig parse(String text) {
        Map<String, String> settings = new LinkedHashMap<>();
        List<String> sections = new ArrayList<>();
        for (String line :
                text.lines().map(String::strip).filter(each -> !each.isEmpty()).toList()) {
            Matcher section = SECTION.matcher(line);
            Matcher setting = SETTING.matcher(line);
            if (section.matches()) {
                sections.add(section.group(1));
            } else if (sections.isEmpty() && setting.matches()) {
                settings.put(setting.group(1), setting.group(2));
            } else if (sections.isEmpty() && line.startsWith("#")) {
                settings.putIfAbsent("description", "");
            } else if (sections.isEmpty()) {
                throw new CliException(
                        ExitCode.USAGE,
                        "This is no configuration of a Proxmox machine. It has the line '%s'."
                                .formatted(CellFormatter.quoted(line)));
            }
        }
        return new ProxmoxConfig(settings, sections);
    }

    /** Returns whether Proxmox starts the machine when its host boots. */
    public boolean startsAtBoot() {
        return isOn(get("onboot"));
    }

    /** Returns a setting; empty if it is absent. */
    String get(String key) {
        return settings.getOrDefault(key, "");
    }

    /**
     * Splits a value such as {@code local:100/disk.raw,size=8G}. The part without a name gets the name {@code main}.
     */
    static Map<String, String> properties(String value, String main) {
        Map<String, String> properties = new LinkedHashMap<>();
        for (String part : value.split(",", -1)) {
            String[] halves = part.strip().split("=", 2);
            if (!halves[0].isEmpty()) {
                properties.put(halves.length == 2 ? halves[0] : main, halves[halves.length - 1]);
            }
        }
        return properties;
    }

    /** Returns whether a value is Proxmox's "true". */
    static boolean isOn(@Nullable String value) {
        return value != null && value.matches("(?i)1|on|yes|true");
    }
}
