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

    /** A function has failed, and has set {@code errno}. */
    static final class CallException extends IOException {
        private static final long serialVersionUID = 1;

        private final int errno;

        CallException(String function, int errno) {
            super("%s failed with error %d.".formatted(function, errno));
            this.errno = errno;
        }

        int errno() {
            return errno;
        }
    }

    LibraryCalls(Arena arena) {
        this.state = arena.allocate(Linker.Option.captureStateLayout());
    }

    /** Calls a function that takes integers and pointers in registers, and returns an {@code int}. */
    long call(String name, long... arguments) throws CallException {
        return invoke(name, ValueLayout.JAVA_INT, arguments);
    }

    /** The same for a function that returns a 64-bit number, such as an offset in a file. */
    long callForLong(String name, long... arguments) throws CallException {
        return invoke(name, ValueLayout.JAVA_LONG, arguments);
    }

    private long invoke(String name, ValueLayout returned, long... arguments) throws CallException {
        List<Object> all = Stream.concat(
                        Stream.<Object>of(state), Arrays.stream(arguments).boxed())
                .toList();
        while (true) {
            long result;
            try {
                MethodHandle function =
                        FUNCTIONS.computeIfAbsent(name, _ -> function(name, returned, arguments.length));
                result = ((Number) function.invokeWithArguments(all)).longValue();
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
                throw new CallException(name, errno);
            }
        }
    }

    // None of the functions retains a pointer.
    @SuppressWarnings("restricted")
    private static MethodHandle function(String name, ValueLayout returned, int arguments) {
        Linker linker = Linker.nativeLinker();
        MemoryLayout[] layouts =
                Collections.nCopies(arguments, ValueLayout.JAVA_LONG).toArray(MemoryLayout[]::new);
        return linker.downcallHandle(
                linker.defaultLookup().findOrThrow(name),
                FunctionDescriptor.of(returned, layouts),
                Linker.Option.captureCallState("errno"));
    }
}
