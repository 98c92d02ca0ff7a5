/** The API for users, plans and their subscription URLs. */
@NullMarked
package dev.covey.master.vpn.users;

import org.jspecify.annotations.NullMarked;
