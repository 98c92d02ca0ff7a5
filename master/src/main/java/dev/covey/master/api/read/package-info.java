/**
 * Read consistency for the API. By default a read includes every acknowledged write. Without quorum
 * it uses an older view, and the response reports its age.
 */
@NullMarked
package dev.covey.master.api.read;

import org.jspecify.annotations.NullMarked;
