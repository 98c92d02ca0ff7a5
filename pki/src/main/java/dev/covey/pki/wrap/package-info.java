/** Key wrapping: encrypts the cluster's keys to one node's public key, for transfer and storage on disk. */
@NullMarked
package dev.covey.pki.wrap;

import org.jspecify.annotations.NullMarked;
