/**
 * Deploys the Compose files on this machine as a project: it packs their folders, builds their images, and uploads
 * both.
 */
@NullMarked
package dev.covey.cli.project;

import org.jspecify.annotations.NullMarked;
