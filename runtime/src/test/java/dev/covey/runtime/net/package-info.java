/** Tests of the limits for unauthenticated clients. */
@NullMarked
package dev.covey.runtime.net;

import org.jspecify.annotations.NullMarked;
