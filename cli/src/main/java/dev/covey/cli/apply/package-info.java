/**
 * Applies and exports manifests: YAML documents that each declare one resource.
 *
 * <p>{@code ManifestReader} parses the files, {@code ManifestBinder} checks them against the master's OpenAPI document,
 * {@code ApplyPlanner} compares them with the cluster, and {@code ApplyExecutor} writes. The fields of a kind come from
 * that document, so a new field needs no change here. {@code DeclaredKind} and {@code FieldRules} hold what the
 * document does not say.
 */
@NullMarked
package dev.covey.cli.apply;

import org.jspecify.annotations.NullMarked;
