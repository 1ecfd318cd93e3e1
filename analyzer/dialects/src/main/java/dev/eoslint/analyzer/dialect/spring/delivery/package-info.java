/** What Spring does when a listener fails, acknowledges or runs on another thread. */
@NullMarked
package dev.eoslint.analyzer.dialect.spring.delivery;

import org.jspecify.annotations.NullMarked;
