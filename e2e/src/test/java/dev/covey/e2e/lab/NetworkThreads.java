package dev.covey.e2e.lab;

import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemoryLayout;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandle;
import java.util.concurrent.ThreadFactory;

/**
 * Makes platform threads that run in a network namespace (setns(2)), so that their sockets belong to a test host.
 *
 * @param namespace the name that {@code ip netns} shows
 */
record NetworkThreads(String namespace) implements ThreadFactory {

    private static final int CLONE_NEWNET = 0x4000_0000;
    private static final MethodHandle OPEN = function("open", ValueLayout.ADDRESS, ValueLayout.JAVA_INT);
    private static final MethodHandle SETNS = function("setns", ValueLayout.JAVA_INT, ValueLayout.JAVA_INT);
    private static final MethodHandle CLOSE = function("close", ValueLayout.JAVA_INT);

    @SuppressWarnings("restricted")
    private static MethodHandle function(String name, MemoryLayout... arguments) {
        Linker linker = Linker.nativeLinker();
        return linker.downcallHandle(
                linker.defaultLookup().findOrThrow(name), FunctionDescriptor.of(ValueLayout.JAVA_INT, arguments));
    }

    @Override
    public Thread newThread(Runnable task) {
        return Thread.ofPlatform().daemon().unstarted(() -> {
            if (!enter()) {
                throw new IllegalStateException("Cannot enter the network namespace " + namespace);
            }
            task.run();
        });
    }

    private boolean enter() {
        try (Arena arena = Arena.ofConfined()) {
            int descriptor = (int) OPEN.invokeExact(arena.allocateFrom("/run/netns/" + namespace), 0);
            boolean entered = (int) SETNS.invokeExact(descriptor, CLONE_NEWNET) == 0;
            return (int) CLOSE.invokeExact(descriptor) == 0 && entered;
        } catch (Throwable e) {
            throw new IllegalStateException(e);
        }
    }
}
