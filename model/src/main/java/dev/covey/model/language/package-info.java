/** Translates the subscription page and the notices in users' apps. What administrators read is in English only. */
@NullMarked
package dev.covey.model.language;

import org.jspecify.annotations.NullMarked;
