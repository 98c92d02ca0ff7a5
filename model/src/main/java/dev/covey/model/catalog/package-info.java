/** The list of all kinds. It is the only part of the model, besides the JSON codec, that names every product. */
@NullMarked
package dev.covey.model.catalog;

import org.jspecify.annotations.NullMarked;
