/**
 * A node's identity (private key, certificate and trusted CAs), its storage on disk and its renewal schedule. The key
 * is generated locally and never leaves the node.
 */
@NullMarked
package dev.covey.pki.identity;

import org.jspecify.annotations.NullMarked;
