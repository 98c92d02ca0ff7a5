/** Tests of forced recovery, as far as they need no machines of their own. */
@NullMarked
package dev.covey.node.recovery;

import org.jspecify.annotations.NullMarked;
