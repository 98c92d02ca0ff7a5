/**
 * The commands for elastic clusters, their domains and clouds. {@code covey cluster} is here because it handles elastic
 * clusters as well as clusters of nodes, whose options it takes from the core.
 */
@NullMarked
package dev.covey.cli.command.elastic;

import org.jspecify.annotations.NullMarked;
