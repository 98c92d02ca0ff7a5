/**
 * The optional connection log, which tells which user reached an address at a given time. The log stays on the worker
 * to which users connect. It contains neither the users' names nor their addresses. See decision 67.
 */
@NullMarked
package dev.covey.agent.vpn.log;

import org.jspecify.annotations.NullMarked;
