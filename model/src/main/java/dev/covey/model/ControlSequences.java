package dev.covey.model;

/** What makes a terminal do something other than show text. */
public final class ControlSequences {
    /** A regular expression for the sequences of ECMA-48, and for any other control character of ASCII but a tab. */
    public static final String ASCII =
            "\\e\\[[0-?]*+[ -/]*+[@-~]|\\e][^\\a\\e]*+(?:\\a|\\e\\\\)|\\e[ -/]*+[0-~]|[\\p{Cntrl}&&[^\\t]]";

    private ControlSequences() {}
}
