/**
 * The one model of health. Each kind's {@link dev.covey.master.platform.health.HealthRule} finds what is wrong now. The
 * {@link dev.covey.master.platform.health.ConditionTracker} turns findings that last into stored conditions, and
 * announces their beginning and their end. States, metrics and the console read only those conditions.
 */
@NullMarked
package dev.covey.master.platform.health;

import org.jspecify.annotations.NullMarked;
