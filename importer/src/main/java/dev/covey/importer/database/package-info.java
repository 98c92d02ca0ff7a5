/**
 * Reads tables from an SQLite file, a MySQL dump or a {@code pg_dump} text into one form. Knows no panel, runs no
 * statement of a dump, and never writes to its input.
 */
@NullMarked
package dev.covey.importer.database;

import org.jspecify.annotations.NullMarked;
