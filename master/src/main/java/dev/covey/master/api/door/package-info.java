/**
 * The pipeline of every API request: routing, authentication, authorization, forwarding and error
 * mapping. Handlers receive a {@link dev.covey.master.api.door.ApiCall}.
 */
@NullMarked
package dev.covey.master.api.door;

import org.jspecify.annotations.NullMarked;
