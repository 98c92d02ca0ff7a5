/**
 * Sends events over HTTP, signed according to <a href="https://www.standardwebhooks.com">Standard
 * Webhooks</a> so that receivers can verify them with standard libraries.
 */
@NullMarked
package dev.covey.master.webhook;

import org.jspecify.annotations.NullMarked;
