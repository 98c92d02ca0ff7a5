package dev.covey.master.platform.dispatch;

/**
 * Signs lists of masters with the key of the cluster's certificate authority, under the heading that
 * {@link dev.covey.wire.MastersList} names. Safe for use by many threads.
 */
@FunctionalInterface
public interface MasterListSigner {
    /** Returns the signature of the content. */
    byte[] sign(byte[] content);
}
