@NullMarked
package dev.covey.node.process;

import org.jspecify.annotations.NullMarked;
