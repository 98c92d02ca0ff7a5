/** Renders the page that users see when they open their subscription in a browser. */
@NullMarked
package dev.covey.master.vpn.subscription.page;

import org.jspecify.annotations.NullMarked;
