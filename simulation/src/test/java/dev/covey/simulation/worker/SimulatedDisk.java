package dev.covey.simulation.worker;

import dev.covey.agent.platform.disk.AppendOnlyLog;
import dev.covey.agent.platform.session.MasterAddressBook;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** A machine's disk: what was forced survives everything. For one thread. */
public final class SimulatedDisk {

    private final Map<String, Content> logs = new HashMap<>();
    private final Map<String, String> texts = new HashMap<>();
    private final Map<String, List<AppendOnlyLog.Entry>> kept = new HashMap<>();
    private final Map<String, String> keptTexts = new HashMap<>();

    private static final class Content {
        final List<AppendOnlyLog.Entry> written;
        int forced;

        Content(List<AppendOnlyLog.Entry> entries) {
            written = new ArrayList<>(entries);
            forced = entries.size();
        }
    }

    /** Where a log is. */
    public AppendOnlyLog.Opener log(String name) {
        return replay -> {
            Content content = logs.computeIfAbsent(name, _ -> new Content(List.of()));
            content.written.forEach(replay);
            return new Log(name, content);
        };
    }

    /** Where a text is. */
    public MasterAddressBook.TextStorage shelf(String name) {
        return new MasterAddressBook.TextStorage() {
            @Override
            public Optional<String> read() {
                return Optional.ofNullable(texts.get(name));
            }

            @Override
            public void write(String text) {
                texts.put(name, text);
            }
        };
    }

    /** Somebody keeps a copy of it as it is. */
    public void copy() {
        kept.clear();
        logs.forEach((name, log) -> kept.put(name, List.copyOf(log.written)));
        keptTexts.clear();
        keptTexts.putAll(texts);
    }

    /** The copy takes its place, as when an old image is put back. No process must run. */
    public void restore() {
        logs.clear();
        kept.forEach((name, entries) -> logs.put(name, new Content(entries)));
        texts.clear();
        texts.putAll(keptTexts);
    }

    /** The power fails: what was not forced is gone. */
    public void losePower() {
        logs.values().forEach(c -> c.written.subList(c.forced, c.written.size()).clear());
    }

    private final class Log implements AppendOnlyLog {
        private final String name;
        private final Content content;

        Log(String name, Content content) {
            this.name = name;
            this.content = content;
        }

        @Override
        public boolean damaged() {
            return false;
        }

        @Override
        public long size() {
            return content.written.stream().mapToLong(e -> e.body().size()).sum();
        }

        @Override
        public void append(byte kind, com.google.protobuf.ByteString body) {
            content.written.add(new Entry(kind, body));
        }

        @Override
        public void force() {
            content.forced = content.written.size();
        }

        @Override
        public AppendOnlyLog rewrite(Iterable<Entry> entries) {
            Content next = new Content(List.of());
            Consumer<Entry> add = next.written::add;
            entries.forEach(add);
            next.forced = next.written.size();
            logs.put(name, next);
            return new Log(name, next);
        }

        @Override
        public void close() {}
    }
}
