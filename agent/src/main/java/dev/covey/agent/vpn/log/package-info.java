/**
 * The optional connection log, which tells which user reached an address at a given time. It stays on the worker at
 * which users enter, and holds neither their names nor their addresses. See decision 67.
 */
@NullMarked
package dev.covey.agent.vpn.log;

import org.jspecify.annotations.NullMarked;
