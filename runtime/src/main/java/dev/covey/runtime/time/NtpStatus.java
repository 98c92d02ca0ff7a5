package dev.covey.runtime.time;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.time.Instant;
import java.util.Optional;

/** Asks the kernel whether its clock is synchronized, with adjtimex(2). For 64-bit Linux. */
@SuppressWarnings("restricted") // the JDK has no such call
final class NtpStatus {
    private static final int TIMEX_BYTES = 208;
    private static final int SECONDS_OFFSET = 72;
    private static final int TIME_ERROR = 5;
    private static final int MAX_SECONDS_APART = 60;

    private static final Optional<MethodHandle> ADJTIMEX = Linker.nativeLinker()
            .defaultLookup()
            .find("adjtimex")
            .map(address -> Linker.nativeLinker()
                    .downcallHandle(address, FunctionDescriptor.of(ValueLayout.JAVA_INT, ValueLayout.ADDRESS)));

    private NtpStatus() {}

    /** Returns whether the kernel is synchronized and has this time. Setting the clock by hand ends that. */
    static boolean isSynchronized(Instant wall) {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment timex = arena.allocate(TIMEX_BYTES, Long.BYTES);
            int state = (int) ADJTIMEX.orElseThrow().invokeExact(timex);
            long seconds = timex.get(ValueLayout.JAVA_LONG, SECONDS_OFFSET);
            return state >= 0 && state != TIME_ERROR && Math.abs(seconds - wall.getEpochSecond()) <= MAX_SECONDS_APART;
        } catch (Throwable e) {
            return false; // not Linux
        }
    }
}
