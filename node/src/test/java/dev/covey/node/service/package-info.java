/** Tests of the node as a service of its machine. */
@NullMarked
package dev.covey.node.service;

import org.jspecify.annotations.NullMarked;
