/** Spring's application context: bean definitions, annotations and injected properties. */
@NullMarked
package dev.eoslint.analyzer.dialect.spring.bean;

import org.jspecify.annotations.NullMarked;
