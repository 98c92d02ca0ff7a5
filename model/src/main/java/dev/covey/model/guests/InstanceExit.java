package dev.covey.model.guests;

import dev.covey.model.OpenEnum;
import java.time.Instant;
import java.util.Optional;

/**
 * Describes how a run of an instance ended when nobody had asked it to stop.
 *
 * @param at when its worker noticed the end
 * @param code the exit code, which is 128 plus the number of a fatal signal; absent if unknown
 * @param message the reason and the code, in one sentence
 */
public record InstanceExit(Instant at, ExitReason reason, Optional<Integer> code, String message) {
    /** Why a run ended. */
    @OpenEnum(fallback = "EXITED")
    public enum ExitReason {
        /** The process exited by itself. */
        EXITED,
        /** A signal ended the process. */
        SIGNAL,
        /** The kernel killed it, for exceeding its limit or because the worker had no memory. */
        OUT_OF_MEMORY,
        /** Covey stopped it for writing more than its disk size. */
        DISK_QUOTA,
        /** The guest of a virtual machine powered itself off. */
        POWERED_OFF,
        /** The kernel of a virtual machine reported a panic. */
        GUEST_PANIC,
        /** QEMU failed, or ended without a known exit code. */
        QEMU_FAILED,
        /** A singleton's worker stopped it, because no master had renewed its lease. */
        LEASE_EXPIRED,
        /** It was shut down because its worker rebooted or powered off. */
        WORKER_SHUTDOWN,
        /** Its worker lost power or crashed while it was running. */
        WORKER_CRASH,
        /** Its worker restarted it to give it a secret's new value. */
        SECRET_CHANGED,
        /** Its worker stopped it and removed its network, because the network had cut the worker off. */
        NETWORK_UNDONE
    }

    /** Returns whether the instance ended without an error, of its own accord or by a planned stop. */
    public boolean endedCleanly() {
        return reason == ExitReason.POWERED_OFF
                || reason == ExitReason.WORKER_SHUTDOWN
                || reason == ExitReason.SECRET_CHANGED
                || code.equals(Optional.of(0));
    }

    /** Returns whether the process has exited by itself with the code 0. */
    public boolean isCompletion() {
        return reason == ExitReason.EXITED && code.equals(Optional.of(0));
    }

    /** Returns whether a fault of the worker or of its connection has ended the run, so that it is no crash loop. */
    public boolean isCausedByWorker() {
        return reason == ExitReason.LEASE_EXPIRED || reason == ExitReason.WORKER_CRASH;
    }

    /** Returns whether the run has ended because of what the instance itself did, even with the exit code 0. */
    public boolean isCausedByInstance() {
        return switch (reason) {
            case EXITED, SIGNAL, OUT_OF_MEMORY, DISK_QUOTA, POWERED_OFF, GUEST_PANIC -> true;
            case QEMU_FAILED, LEASE_EXPIRED, WORKER_SHUTDOWN, WORKER_CRASH, SECRET_CHANGED, NETWORK_UNDONE -> false;
        };
    }
}
