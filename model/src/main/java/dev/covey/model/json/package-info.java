/**
 * JSON serialization of resources for the store and the API. This is the module's only package that uses the JSON
 * library.
 *
 * <p>Enums are lower camel case ({@code leastLoaded}), states upper camel case ({@code Ready}), instants RFC 3339 in
 * UTC. Unknown fields are preserved when a row is rewritten, so an older node does not drop a newer node's data.
 */
@NullMarked
package dev.covey.model.json;

import org.jspecify.annotations.NullMarked;
