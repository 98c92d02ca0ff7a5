/**
 * Projects: applications that are deployed, rolled back, backed up and deleted as a whole (decision 124).
 * {@link dev.covey.master.elastic.projects.DeploySteps} turns a definition into commands. {@code ProjectPlan} tries
 * them on a copy of the store, and {@code ProjectDeployJob} commits them one after another.
 */
@NullMarked
package dev.covey.master.elastic.projects;

import org.jspecify.annotations.NullMarked;
