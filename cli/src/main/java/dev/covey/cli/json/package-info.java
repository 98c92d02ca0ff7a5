/**
 * The base of the command line's typed access to the API's JSON.
 *
 * <p>The build generates one {@code JsonView} for each schema of {@code docs/openapi.json} into the class
 * {@code dev.covey.cli.api.Api}. Commands read and write fields only through these views, so a field that is renamed or
 * removed fails the build (decision 94).
 */
@NullMarked
package dev.covey.cli.json;

import org.jspecify.annotations.NullMarked;
