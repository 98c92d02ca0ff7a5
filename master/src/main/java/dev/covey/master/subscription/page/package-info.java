/** Renders the page that users see when they open their subscription in a browser. */
@NullMarked
package dev.covey.master.subscription.page;

import org.jspecify.annotations.NullMarked;
