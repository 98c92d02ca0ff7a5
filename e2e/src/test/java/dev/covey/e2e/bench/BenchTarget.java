package dev.covey.e2e.bench;

/**
 * What a figure should be.
 *
 * @param of what is compared with the bound: our figure, or its ratio to or its difference from the peer's
 * @param least whether the bound is the least; else it is the most
 */
record BenchTarget(Of of, boolean least, double bound) {

    enum Of {
        OURS,
        RATIO,
        DIFFERENCE
    }

    static BenchTarget atMost(double bound) {
        return new BenchTarget(Of.OURS, false, bound);
    }

    static BenchTarget atLeast(double bound) {
        return new BenchTarget(Of.OURS, true, bound);
    }

    static BenchTarget ratioAtLeast(double bound) {
        return new BenchTarget(Of.RATIO, true, bound);
    }

    static BenchTarget ratioAtMost(double bound) {
        return new BenchTarget(Of.RATIO, false, bound);
    }

    static BenchTarget peerPlus(double bound) {
        return new BenchTarget(Of.DIFFERENCE, false, bound);
    }

    /** The aim in words, and whether it is missed. */
    String line(BenchResult result) {
        double found = switch (of) {
            case OURS -> result.ours();
            case DIFFERENCE -> result.ours() - result.peer().orElse(0);
            case RATIO -> result.ratio().orElse(bound);
        };
        boolean met = least ? found >= bound : found <= bound;
        String number = bound == (long) bound ? Long.toString((long) bound) : Double.toString(bound);
        return (least ? ">= " : "<= ")
                + (of == Of.DIFFERENCE ? "peer + " : "")
                + number
                + (of == Of.RATIO ? "x" : "")
                + (met ? "" : "  MISSED");
    }
}
