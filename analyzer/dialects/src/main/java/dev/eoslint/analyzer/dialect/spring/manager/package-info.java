/** The transaction managers that an application declares, and those that Spring Boot adds. */
@NullMarked
package dev.eoslint.analyzer.dialect.spring.manager;

import org.jspecify.annotations.NullMarked;
