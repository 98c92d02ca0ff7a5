/**
 * The trash: its entries, the rows that it saves for them, their API and their expiry. A deleted resource leaves its
 * rows, so no other code can run it, serve it or see its name. Products fill entries with {@code TrashBin}, and bring
 * them back with a {@code TrashRestorer}. Emptying only deletes an entry. Whoever keeps data for it notices that it is
 * gone.
 */
@NullMarked
package dev.covey.master.platform.trash;

import org.jspecify.annotations.NullMarked;
