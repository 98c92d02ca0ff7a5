/** The records and limits of replicated configuration files, shared by masters, agents and the command line. */
@NullMarked
package dev.covey.model.files;

import org.jspecify.annotations.NullMarked;
