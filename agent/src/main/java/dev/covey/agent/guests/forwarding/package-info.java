/**
 * Lets guests' traffic through the machine's other firewalls. A packet must pass every table on the machine, so an
 * accepting rule in one of Covey's own tables does not help against ufw, Docker or firewalld. See decision 90.
 */
@NullMarked
package dev.covey.agent.guests.forwarding;

import org.jspecify.annotations.NullMarked;
