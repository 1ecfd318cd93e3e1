/** Gives each transactional client, transaction and call its outcome under the four main checks. */
@NullMarked
package dev.eoslint.analyzer.lint.account;

import org.jspecify.annotations.NullMarked;
