/**
 * Users who came from another VPN panel: their import, the secrets that they keep, and the tokens of their imported
 * subscription URLs (decision 73). Reading a panel's database is left to clients, and answering links to
 * {@code subscription}.
 */
@NullMarked
package dev.covey.master.vpn.imported;

import org.jspecify.annotations.NullMarked;
