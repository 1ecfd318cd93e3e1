/** What Spring Boot's auto-configuration makes of {@code spring.kafka.*}. */
@NullMarked
package dev.eoslint.analyzer.dialect.spring.boot;

import org.jspecify.annotations.NullMarked;
