/**
 * Endpoints for monitoring systems and other machines: health, metrics, epoch and the installation
 * package.
 */
@NullMarked
package dev.covey.master.api.system;

import org.jspecify.annotations.NullMarked;
