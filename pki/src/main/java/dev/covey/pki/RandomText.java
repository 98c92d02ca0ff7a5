package dev.covey.pki;

/** Generates uniformly random strings for tokens and passwords. */
public final class RandomText {

    /** Letters and digits: safe in URLs and file names, and one click selects them all. */
    public static final String LETTERS_AND_DIGITS = "0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz";

    private RandomText() {}

    /**
     * Returns a random string of the given length.
     *
     * @param alphabet 2-256 distinct characters
     */
    public static String of(RandomSource random, String alphabet, int length) {
        // Reject bytes at or above this value to avoid modulo bias.
        int fair = 256 - 256 % alphabet.length();
        StringBuilder text = new StringBuilder(length);
        while (text.length() < length) {
            for (byte each : random.bytes(length)) {
                int value = Byte.toUnsignedInt(each);
                if (value < fair && text.length() < length) {
                    text.append(alphabet.charAt(value % alphabet.length()));
                }
            }
        }
        return text.toString();
    }
}
