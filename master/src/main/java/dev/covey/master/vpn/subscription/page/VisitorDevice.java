package dev.covey.master.vpn.subscription.page;

import java.util.Optional;
import java.util.stream.Stream;

/** The operating systems for which there are apps. */
enum VisitorDevice {
    // Android's browsers also say Linux, and those of an iPhone also say Mac OS X. An iPad poses as a Mac.
    ANDROID("Android"),
    IOS("iPhone", "iPad"),
    WINDOWS("Windows"),
    MACOS("Macintosh"),
    LINUX("Linux");

    private final String pattern;

    VisitorDevice(String... words) {
        this.pattern = "(?s).*(" + String.join("|", words) + ").*";
    }

    /** Returns the system that a browser's User-Agent names. */
    static Optional<VisitorDevice> of(String userAgent) {
        return Stream.of(values())
                .filter(device -> userAgent.matches(device.pattern))
                .findFirst();
    }
}
