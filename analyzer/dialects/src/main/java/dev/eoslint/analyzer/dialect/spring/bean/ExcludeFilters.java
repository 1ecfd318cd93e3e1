package dev.eoslint.analyzer.dialect.spring.bean;

import dev.eoslint.analyzer.dialect.inject.AnnotationValue;
import dev.eoslint.analyzer.dialect.spi.TextParser;
import dev.eoslint.analyzer.ir.Annotation;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The {@code excludeFilters} of an application's component scan. */
@TextParser
final class ExcludeFilters {
  private static final Pattern WORD = Pattern.compile("(?<!\\\\)\\w++");

  private final Set<String> types = new HashSet<>();

  /** A pattern is not run. It is taken to match the names that have all of its words. */
  private final List<List<String>> patterns = new ArrayList<>();

  void add(Annotation scan, TypeSymbol scope) {
    AnnotationValue.in(scan, scope, "excludeFilters")
        .flatMap(filter -> filter.annotation().stream())
        .forEach(filter -> {
          AnnotationValue.in(filter, scope, "value", "classes")
              .flatMap(value -> value.className().stream())
              .forEach(types::add);
          AnnotationValue.in(filter, scope, "pattern")
              .flatMap(value -> value.text().stream())
              .map(pattern -> WORD.matcher(pattern).results().map(MatchResult::group).toList())
              .filter(words -> !words.isEmpty())
              .forEach(patterns::add);
        });
  }

  /** Returns whether a filter names {@code type}, a super type of it or one of its annotations. */
  boolean match(TypeSymbol type) {
    return patterns.stream()
            .anyMatch(words -> words.stream().allMatch(type.qualifiedName()::contains))
        || (!types.isEmpty()
            && Stream.of(
                    Stream.of(type.qualifiedName()),
                    type.superTypeNames().stream(),
                    type.annotationTypes(type.declaration().annotations()))
                .flatMap(names -> names)
                .anyMatch(types::contains));
  }
}
