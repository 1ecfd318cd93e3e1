/** MicroProfile Config as Quarkus implements it: sources, profiles and expressions. */
@NullMarked
package dev.eoslint.analyzer.config.microprofile;

import org.jspecify.annotations.NullMarked;
