/**
 * Users who came from another VPN panel: their import, the secrets that they keep, and the tokens of their imported
 * subscription URLs (decision 73). API clients read the panel's database, and the package {@code subscription} serves
 * the URLs.
 */
@NullMarked
package dev.covey.master.vpn.imported;

import org.jspecify.annotations.NullMarked;
