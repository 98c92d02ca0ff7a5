package dev.covey.agent.guests.docker;

import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.async.ResultCallback;
import com.github.dockerjava.api.command.PullImageCmd;
import com.github.dockerjava.api.exception.NotFoundException;
import com.github.dockerjava.api.model.AuthConfig;
import com.github.dockerjava.api.model.Frame;
import com.github.dockerjava.api.model.PullResponseItem;
import com.github.dockerjava.api.model.StreamType;
import dev.covey.agent.guests.instances.InstanceException;
import dev.covey.agent.guests.instances.InstanceOperations;
import dev.covey.agent.guests.instances.LogArchive;
import dev.covey.runtime.task.TaskRunner;
import dev.covey.wire.v1.Pull;
import dev.covey.wire.v1.ReadLog;
import dev.covey.wire.v1.RunCommand;
import dev.covey.wire.v1.Size;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Reads logs, runs commands and exports images through the Docker Engine API. */
record DockerOperations(DockerConnection access, LogArchive logs, TaskRunner tasks) implements InstanceOperations {

    private static final long POLL_MILLIS = 500;
    private static final int CHUNK_BYTES = 16 << 10;

    @Override
    public void readLog(String instance, ReadLog what, Output out) throws InstanceException {
        access.call("to read the instance's log", docker -> {
            // Report a missing container before the stream starts.
            try {
                var _ = docker.inspectContainerCmd(DockerConnection.name(instance))
                        .exec();
            } catch (NotFoundException e) {
                readArchivedLog(instance, what.getLines(), out);
                return null;
            }
            out.begun();
            var ask = docker.logContainerCmd(DockerConnection.name(instance))
                    .withStdOut(true)
                    .withStdErr(true)
                    .withTail(what.getLines())
                    .withFollowStream(what.getFollow());
            CountDownLatch ended = new CountDownLatch(1);
            try (LogForwarder forwarder = new LogForwarder(out, ended)) {
                ask.exec(forwarder);
                awaitExit(ended, out);
            }
            return null;
        });
    }

    private void readArchivedLog(String instance, int lines, Output out) throws IOException {
        byte[] log = logs.read(instance, lines).orElseThrow(() -> new IOException("its worker has no log of it"));
        out.begun();
        for (int from = 0; from < log.length; from += CHUNK_BYTES) {
            out.output(Arrays.copyOfRange(log, from, Math.min(log.length, from + CHUNK_BYTES)));
        }
    }

    @Override
    public int run(String instance, RunCommand what, Input in, Output out) throws InstanceException {
        return access.call("to run a command in the instance", docker -> {
            String id = createExec(docker, instance, what);
            CountDownLatch ended = new CountDownLatch(1);
            try (ExecStream command = new ExecStream(access.socket(), id, what.hasTerminal())) {
                out.begun();
                if (what.hasTerminal()) {
                    resize(docker, id, what.getTerminal());
                }
                InputStream typed = in.stdin(size -> resize(docker, id, size));
                tasks.execute(() -> forwardInput(command, typed, ended, out));
                command.copyOutput(out);
            } finally {
                ended.countDown();
            }
            Long code = docker.inspectExecCmd(id).exec().getExitCodeLong();
            return code == null ? 0 : code.intValue();
        });
    }

    @Override
    public void save(String instance, OutputStream to) throws InstanceException {
        access.call("to take a snapshot of the instance", docker -> {
            String image = docker.commitCmd(DockerConnection.name(instance))
                    .withPause(true)
                    .exec();
            try (InputStream content = docker.saveImageCmd(image).exec()) {
                content.transferTo(to);
            } finally {
                docker.removeImageCmd(image).exec();
            }
            return null;
        });
    }

    @Override
    public void pull(Pull what, OutputStream to) throws InstanceException {
        String reference = what.getReference();
        access.call("to pull " + reference, docker -> {
            Optional<String> before = id(docker, reference);
            PullImageCmd pull = docker.pullImageCmd(reference);
            if (!what.getUser().isEmpty()) {
                pull.withAuthConfig(
                        new AuthConfig().withUsername(what.getUser()).withPassword(what.getPassword()));
            }
            pull.exec(new PullCallback()).await();
            String image =
                    id(docker, reference).orElseThrow(() -> new IOException("the image is missing after the pull"));
            try (InputStream content = docker.saveImageCmd(image).exec()) {
                content.transferTo(to);
            } finally {
                if (before.isEmpty()) {
                    docker.removeImageCmd(reference).exec();
                }
            }
            return null;
        });
    }

    private static Optional<String> id(DockerClient docker, String reference) {
        try {
            return Optional.ofNullable(docker.inspectImageCmd(reference).exec().getId());
        } catch (NotFoundException e) {
            return Optional.empty();
        }
    }

    private static String createExec(DockerClient docker, String instance, RunCommand what) {
        return docker.execCreateCmd(DockerConnection.name(instance))
                .withCmd(what.getCommandList().toArray(String[]::new))
                .withTty(what.hasTerminal())
                .withAttachStdin(true)
                .withAttachStdout(true)
                .withAttachStderr(true)
                .exec()
                .getId();
    }

    /** Resizing fails if the command has just exited. */
    private static void resize(DockerClient docker, String id, Size size) {
        try {
            docker.resizeExecCmd(id).withSize(size.getRows(), size.getColumns()).exec();
        } catch (RuntimeException e) {
            // A wrong terminal size is not worth an error.
        }
    }

    /** Forwards input, and detaches when the caller disconnects, even from an idle command. */
    private static void forwardInput(ExecStream command, InputStream typed, CountDownLatch ended, Output out) {
        try (command) {
            copyInput(command, typed);
            awaitExit(ended, out);
        } catch (IOException e) {
            // The stream is closed either way.
        }
    }

    private static void copyInput(ExecStream command, InputStream typed) {
        try {
            command.copyInput(typed);
        } catch (IOException e) {
            // The command has closed its input but may still write output.
        }
    }

    private static void awaitExit(CountDownLatch ended, Output out) throws IOException {
        try {
            while (!ended.await(POLL_MILLIS, TimeUnit.MILLISECONDS) && !out.isDisconnected()) {}
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }

    /** Waits for an image pull. The engine reports errors among its progress messages. */
    private static final class PullCallback extends ResultCallback.Adapter<PullResponseItem> {
        private volatile String error = "";

        @Override
        public void onNext(PullResponseItem news) {
            if (news.getErrorDetail() != null) {
                error = String.valueOf(news.getErrorDetail().getMessage());
            }
        }

        void await() throws IOException {
            try {
                awaitCompletion();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IOException("interrupted", e);
            }
            if (!error.isEmpty()) {
                throw new IOException(error);
            }
        }
    }

    /**
     * Forwards a container's log.
     *
     * @see ResultCallback.Adapter#awaitCompletion which closes the connection on timeout
     */
    private static final class LogForwarder extends ResultCallback.Adapter<Frame> {
        private final Output out;
        private final CountDownLatch ended;

        LogForwarder(Output out, CountDownLatch ended) {
            this.out = out;
            this.ended = ended;
        }

        @Override
        public void onNext(Frame frame) {
            try {
                if (frame.getStreamType() == StreamType.STDERR) {
                    out.errors(frame.getPayload());
                } else {
                    out.output(frame.getPayload());
                }
            } catch (IOException e) {
                onError(e);
            }
        }

        /** Also called by the library, at the end and after an error. */
        @Override
        public void close() throws IOException {
            super.close();
            ended.countDown();
        }
    }
}
