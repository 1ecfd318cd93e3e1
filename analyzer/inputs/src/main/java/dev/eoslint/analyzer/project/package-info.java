/** The modules of a project, their dependencies and their Kafka versions, from the build files. */
@NullMarked
package dev.eoslint.analyzer.project;

import org.jspecify.annotations.NullMarked;
