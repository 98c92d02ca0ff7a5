package dev.covey.agent.platform.host;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Reads from {@code proc(5)} whether work is waiting. Whatever the kernel does not provide counts as no wait.
 * Thread-safe.
 *
 * @param proc usually {@code /proc}
 */
public record ContentionReader(Path proc) {
    private static final int MAX_LISTENERS = 1_024;

    /** A socket in the state LISTEN (0A): its port and the length of its accept queue. */
    private static final Pattern LISTENER = Pattern.compile(":([0-9A-F]{4}) \\S+ 0A [0-9A-F]{8}:([0-9A-F]{8}) ");

    /** Any socket: its local address and port, its remote address, and its state. */
    private static final Pattern SOCKET = Pattern.compile(": ([0-9A-F]+):([0-9A-F]{4}) ([0-9A-F]+):\\S+ (\\S\\S) ");

    private static final int MAX_SOCKETS = 20_000;

    /**
     * Clock ticks of the whole machine since it booted.
     *
     * @param stolen in which it had work, but the hypervisor ran something else
     */
    public record CpuTicks(long used, long stolen) {
        /** Returns the time stolen for each unit of time used since an earlier reading. */
        public double stealRatioSince(CpuTicks before) {
            return Math.max(0.0, (double) (stolen - before.stolen)) / Math.max(1, used - before.used);
        }
    }

    /** Returns the machine's CPU counters. */
    public CpuTicks ticks() {
        // cpu user nice system idle iowait irq softirq steal
        String[] fields = KernelFiles.read(proc.resolve("stat")).split("\\s+", 10);
        return fields.length < 9
                ? new CpuTicks(0, 0)
                : new CpuTicks(
                        IntStream.of(1, 2, 3, 6, 7)
                                .mapToLong(i -> Long.parseLong(fields[i]))
                                .sum(),
                        Long.parseLong(fields[8]));
    }

    /** Returns the share of the last ten seconds in which any thread waited for a CPU, 0-1. */
    public double machinePressure() {
        return KernelFiles.numberAfter(KernelFiles.read(proc.resolve("pressure/cpu")), "some avg10=")
                        .orElse(0)
                / 100.0;
    }

    /** Returns whether a thread is running or waiting for a CPU. */
    public boolean isRunnable(String thread) {
        return state(thread) == 'R';
    }

    /** Returns the letter of a thread's state, such as D for an uninterruptible wait; X if the thread is gone. */
    public char state(String thread) {
        String stat = KernelFiles.read(proc.resolve(thread, "task", thread, "stat"));
        // The name before the state may itself contain parentheses.
        int at = stat.lastIndexOf(") ") + 2;
        return at > 1 && at < stat.length() ? stat.charAt(at) : 'X';
    }

    /** Returns how often a thread has gone to sleep. */
    public long contextSwitches(String thread) {
        return KernelFiles.numberAfter(
                        KernelFiles.read(proc.resolve(thread, "task", thread, "status")),
                        "\nvoluntary_ctxt_switches:\t")
                .orElse(0);
    }

    /** Returns how many connections to these ports in a thread's network wait to be accepted. */
    public int queuedConnections(String thread, Set<Integer> ports) {
        Path net = proc.resolve(thread, "net");
        return Math.clamp(queued(net.resolve("tcp"), ports) + queued(net.resolve("tcp6"), ports), 0, Integer.MAX_VALUE);
    }

    /** Returns whether another host is connected to a listening port in a thread's network. */
    public boolean hasClients(String thread) {
        Path net = proc.resolve(thread, "net");
        return hasClients(net.resolve("tcp")) || hasClients(net.resolve("tcp6"));
    }

    private static boolean hasClients(Path table) {
        Set<String> listening = new HashSet<>();
        try (Stream<String> lines = Files.lines(table)) {
            return lines.limit(MAX_SOCKETS)
                    .map(SOCKET::matcher)
                    .filter(Matcher::find)
                    .anyMatch(socket -> isClient(socket, listening));
        } catch (IOException | UncheckedIOException e) {
            return false;
        }
    }

    /** Collects the listening ports, which come first. ESTABLISHED is 01, and CLOSE_WAIT is 08. */
    private static boolean isClient(Matcher socket, Set<String> listening) {
        if (socket.group(4).equals("0A")) {
            listening.add(socket.group(2));
        }
        return (socket.group(4).equals("01") || socket.group(4).equals("08"))
                && listening.contains(socket.group(2))
                && !socket.group(1).equals(socket.group(3));
    }

    private static long queued(Path table, Set<Integer> ports) {
        // The kernel lists listening sockets first, so the connections need not be read.
        try (Stream<String> lines = Files.lines(table)) {
            return lines.skip(1)
                    .limit(MAX_LISTENERS)
                    .map(LISTENER::matcher)
                    .takeWhile(Matcher::find)
                    .filter(socket -> ports.contains(Integer.parseInt(socket.group(1), 16)))
                    .mapToLong(socket -> Long.parseLong(socket.group(2), 16))
                    .sum();
        } catch (IOException | UncheckedIOException e) {
            return 0;
        }
    }
}
