/**
 * Clients that call the masters with the local node's certificate and stored master list instead of an administrator's
 * token.
 */
@NullMarked
package dev.covey.node.contact;

import org.jspecify.annotations.NullMarked;
