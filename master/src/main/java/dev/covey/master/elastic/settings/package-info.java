/** Turns a request's fields into the definition of an elastic cluster. */
@NullMarked
package dev.covey.master.elastic.settings;

import org.jspecify.annotations.NullMarked;
