package dev.covey.agent.platform.host;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the processes that hold sockets, by reading every process's file descriptors. That is slow, and needs root. */
public final class SocketOwners {

    private static final Pattern SOCKET = Pattern.compile("socket:\\[(\\d{1,18})]");

    private SocketOwners() {}

    /** Returns the id of a process for those of the inodes that it can find. This process and low ids come first. */
    public static Map<Long, Long> find(Set<Long> inodes) {
        Map<Long, Long> owners = new HashMap<>();
        Stream.concat(Stream.of(ProcessHandle.current()), ProcessHandle.allProcesses())
                .takeWhile(_ -> owners.size() < inodes.size())
                .forEach(process -> sockets(process.pid())
                        .filter(inodes::contains)
                        .forEach(inode -> owners.putIfAbsent(inode, process.pid())));
        return owners;
    }

    private static Stream<Long> sockets(long pid) {
        File[] descriptors = new File("/proc/%d/fd".formatted(pid)).listFiles();
        return Stream.of(Objects.requireNonNullElse(descriptors, new File[0]))
                .map(descriptor -> SOCKET.matcher(target(descriptor)))
                .filter(Matcher::matches)
                .map(socket -> Long.parseLong(socket.group(1)));
    }

    private static String target(File descriptor) {
        try {
            return Files.readSymbolicLink(descriptor.toPath()).toString();
        } catch (IOException e) {
            return ""; // it has just been closed
        }
    }
}
