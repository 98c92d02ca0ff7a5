package dev.covey.node.doctor;

/** What is wrong with the network between this machine and a master that runs. */
sealed interface PathFault {

    /** The master answers in small packets, and not in those of the usual size. */
    record MtuBlackHole() implements PathFault {}

    /** Some attempts to connect got no answer. Each takes one packet in each direction. */
    record PacketLoss(int lost, int sent) implements PathFault {}
}
