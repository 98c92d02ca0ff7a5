/** The REST endpoints, one class per resource kind, and the handlers they share. */
@NullMarked
package dev.covey.master.api.resource;

import org.jspecify.annotations.NullMarked;
