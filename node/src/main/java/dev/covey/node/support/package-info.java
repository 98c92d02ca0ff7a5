/**
 * What {@code covey support-bundle} collects (decision 78). It reads only a fixed list of sources that are meant to
 * hold no secret, and redacts them all the same. Every source may fail: a bundle is needed most when things are broken.
 */
@NullMarked
package dev.covey.node.support;

import org.jspecify.annotations.NullMarked;
