/** Content-addressed storage of large files, such as images, on the local disk. */
@NullMarked
package dev.covey.runtime.blob;

import org.jspecify.annotations.NullMarked;
