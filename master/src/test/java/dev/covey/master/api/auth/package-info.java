/** Tests of the defences against password guessing. */
@NullMarked
package dev.covey.master.api.auth;

import org.jspecify.annotations.NullMarked;
