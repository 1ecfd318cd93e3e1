/** What a build says about a project, whatever the build tool. */
@NullMarked
package dev.eoslint.analyzer.project.model;

import org.jspecify.annotations.NullMarked;
