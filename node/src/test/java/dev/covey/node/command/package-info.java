/** Tests of the commands of a node. */
@NullMarked
package dev.covey.node.command;

import org.jspecify.annotations.NullMarked;
