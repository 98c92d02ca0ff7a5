package dev.covey.master.vpn.history;

import dev.covey.runtime.keyspace.Bytes;
import dev.covey.runtime.keyspace.DiskRows;
import dev.covey.runtime.keyspace.KeyRange;
import dev.covey.runtime.keyspace.KeyValue;
import java.time.LocalDate;
import java.util.HexFormat;

/** The keys of the history: {@code z/traffic-log/POSITION/DAY} and {@code z/traffic/DAY/GROUP}. */
final class TrafficKeys {
    static final String LOG = DiskRows.PREFIX + "traffic-log/";
    static final String DAYS = DiskRows.PREFIX + "traffic/";

    /** etcd keeps every key in memory, so users with neighbouring numbers share a row. */
    private static final int USERS_A_ROW = 256;

    private TrafficKeys() {}

    static String logRow(long position, LocalDate day) {
        return LOG + HexFormat.of().toHexDigits(position) + "/" + day;
    }

    static String dayRow(LocalDate day, long user) {
        return DAYS + day + "/" + user / USERS_A_ROW;
    }

    /** Returns the day of a row of either kind. */
    static LocalDate day(KeyValue row) {
        String key = row.key().utf8();
        return LocalDate.parse(key.split("/", -1)[key.startsWith(LOG) ? 3 : 2]);
    }

    static KeyRange under(String prefix) {
        return KeyRange.prefix(Bytes.of(prefix));
    }
}
