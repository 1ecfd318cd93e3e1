/** The methods that receive records: how they are called, acknowledged and committed. */
@NullMarked
package dev.eoslint.analyzer.dialect.smallrye.listener;

import org.jspecify.annotations.NullMarked;
