package dev.covey.agent.guests.logs;

import dev.covey.agent.platform.requests.NodeReplyStream;
import dev.covey.agent.platform.requests.NodeTask;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.wire.v1.LogBatch;
import dev.covey.wire.v1.LoggedLine;
import dev.covey.wire.v1.NodeReply;
import dev.covey.wire.v1.NodeRequest;
import dev.covey.wire.v1.SearchLogs;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;

/** Answers a master's search of the logs. Blocks until the last line is sent, or the caller stops following. */
public record LogSearchTask(LogArchive archive) implements NodeTask {
    private static final Duration FOLLOW_INTERVAL = Duration.ofMillis(200);
    private static final int BATCH_BYTES = 48 << 10;

    @Override
    public int run(NodeRequest request, NodeReplyStream reply) throws IOException {
        SearchLogs query = request.getSearchLogs();
        LogCursor cursor = new LogCursor(archive, query, 0, reply::isDisconnected);
        if (!cursor.hasLogs() && !query.getFollow()) {
            return 0;
        }
        reply.begun();
        Batcher batcher = new Batcher(reply);
        cursor.read(batcher);
        batcher.batch.setCaughtUp(true);
        batcher.send();
        while (query.getFollow()
                && !reply.isDisconnected()
                && !Thread.currentThread().isInterrupted()) {
            TaskRunner.pause(FOLLOW_INTERVAL);
            cursor.read(batcher);
            if (batcher.bytes > 0) {
                batcher.send();
            }
        }
        return 0;
    }

    private static final class Batcher implements LogCursor.Sink {
        private final NodeReplyStream reply;
        private final LogBatch.Builder batch = LogBatch.newBuilder();
        private int bytes;

        Batcher(NodeReplyStream reply) {
            this.reply = reply;
        }

        @Override
        public void accept(String instance, OutputLine line) throws IOException {
            batch.addLines(LoggedLine.newBuilder()
                    .setTimeNanos(line.nanos())
                    .setInstance(instance)
                    .setError(line.error())
                    .setText(new String(line.text(), StandardCharsets.UTF_8)));
            bytes += line.text().length + instance.length() + Long.BYTES;
            if (bytes >= BATCH_BYTES) {
                send();
            }
        }

        void send() throws IOException {
            reply.send(NodeReply.newBuilder().setLog(batch.build()));
            batch.clear();
            bytes = 0;
        }
    }
}
