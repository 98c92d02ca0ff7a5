/**
 * The API through which the console uploads another panel's files. The master does not read them: the node hands them
 * to the importer.
 */
@NullMarked
package dev.covey.master.vpn.uploads;

import org.jspecify.annotations.NullMarked;
