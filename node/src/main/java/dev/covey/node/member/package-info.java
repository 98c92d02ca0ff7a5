/** Runs the database on a master or a witness. */
@NullMarked
package dev.covey.node.member;

import org.jspecify.annotations.NullMarked;
