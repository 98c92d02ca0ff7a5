package dev.covey.model;

/** Writes a number with the words that agree with it. */
public final class PluralForms {

    private PluralForms() {}

    /** Returns "1 user" or "2 users", for a noun whose plural ends in a plain s. */
    public static String count(long number, String noun) {
        return count(number, noun, noun + "s");
    }

    /** Returns "1 node is" or "2 nodes are", for other nouns and for phrases with a verb. */
    public static String count(long number, String one, String many) {
        return number + " " + (number == 1 ? one : many);
    }
}
