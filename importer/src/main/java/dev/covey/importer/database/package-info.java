/**
 * Reads tables from an SQLite file, a MySQL dump or a {@code pg_dump} text into a common form. This package knows
 * nothing about specific panels, runs no statement of a dump, and never writes to its input.
 */
@NullMarked
package dev.covey.importer.database;

import org.jspecify.annotations.NullMarked;
