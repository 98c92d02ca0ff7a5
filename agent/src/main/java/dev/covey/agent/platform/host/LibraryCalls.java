package dev.covey.agent.platform.host;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** Calls functions of the C library on 64-bit Linux, each always with the same number of arguments. For one thread. */
final class LibraryCalls {
    private static final int EINTR = 4;
    private static final Map<String, MethodHandle> FUNCTIONS = new ConcurrentHashMap<>();

    private final MemorySegment state;

    LibraryCalls(Arena arena) {
        this.state = arena.allocate(Linker.Option.captureStateLayout());
    }

    /** All these functions take integers and pointers in registers, and return a small integer. */
    long call(String name, long... arguments) throws IOException {
        List<Object> all = Stream.concat(
                        Stream.<Object>of(state), Arrays.stream(arguments).boxed())
                .toList();
        while (true) {
            int result;
            try {
                result = (int) FUNCTIONS
                        .computeIfAbsent(name, _ -> function(name, arguments.length))
                        .invokeWithArguments(all);
            } catch (Error | RuntimeException e) {
                throw e;
            } catch (Throwable e) {
                throw new IllegalStateException(e);
            }
            int errno = state.get(ValueLayout.JAVA_INT, 0);
            if (result >= 0) {
                return result;
            }
            if (errno != EINTR || name.equals("close")) {
                throw new IOException("%s failed with error %d.".formatted(name, errno));
            }
        }
    }

    // None of the functions retains a pointer.
    @SuppressWarnings("restricted")
    private static MethodHandle function(String name, int arguments) {
        Linker linker = Linker.nativeLinker();
        MemoryLayout[] layouts =
                Collections.nCopies(arguments, ValueLayout.JAVA_LONG).toArray(MemoryLayout[]::new);
        return linker.downcallHandle(
                linker.defaultLookup().findOrThrow(name),
                FunctionDescriptor.of(ValueLayout.JAVA_INT, layouts),
                Linker.Option.captureCallState("errno"));
    }
}
