/**
 * Serves the parts of Marzban's and Remnawave's APIs and webhooks that shop bots use. Each call is translated to a
 * command of the user's kind, so roles, quotas and the audit log apply. {@code ShopGateway} is the entrance.
 */
@NullMarked
package dev.covey.master.vpn.shops;

import org.jspecify.annotations.NullMarked;
