package dev.eoslint.analyzer.model;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a type or member that later releases keep. Any release may change or remove all others,
 * even if they are public.
 *
 * <p>The mark of a type covers its name and the constants of an enum, but no other member. The mark
 * of a record component covers its accessor.
 */
@Documented
@Retention(RetentionPolicy.CLASS)
@Target({ElementType.TYPE, ElementType.CONSTRUCTOR, ElementType.METHOD, ElementType.FIELD})
public @interface Api {}
