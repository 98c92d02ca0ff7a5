/** Generates the API's OpenAPI 3.1 document from the endpoints and schemas. */
@NullMarked
package dev.covey.master.api.openapi;

import org.jspecify.annotations.NullMarked;
