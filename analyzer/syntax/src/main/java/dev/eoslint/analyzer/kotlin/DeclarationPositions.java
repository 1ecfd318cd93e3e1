package dev.eoslint.analyzer.kotlin;

import dev.eoslint.analyzer.frontend.java.parse.JavaFileParser;
import dev.eoslint.analyzer.ir.Annotation;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.ir.TypeDeclaration;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.knowledge.names.BeanProperties;
import dev.eoslint.analyzer.kotlin.KotlinText.Declaration;
import dev.eoslint.analyzer.library.kotlin.Anchor;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.SourceText;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds declarations and annotations in the Kotlin file by their names, since they have no line
 * numbers.
 */
final class DeclarationPositions {
  private final KotlinText kotlin;
  private final SourceText text;
  private final Function<Site, List<Anchor>> anchorsIn;

  /** The Kotlin for each range of the Java. An outer range comes before those in it. */
  private final Map<Site, Site> ranges = new LinkedHashMap<>();

  private final Set<Site> annotations = new HashSet<>();

  DeclarationPositions(SourceText java, KotlinText kotlin, Function<Site, List<Anchor>> anchorsIn) {
    this.kotlin = kotlin;
    this.text = kotlin.text();
    this.anchorsIn = anchorsIn;
    Declaration file = new Declaration("", "", 0, 0, text.content().length());
    new JavaFileParser().parseDeclarations(java).types().forEach(type -> add(type, file));
  }

  /** Returns the Kotlin for a declaration, its name, or anything in an annotation. */
  Optional<Site> of(Site site) {
    return Optional.ofNullable(ranges.get(site))
        .or(() ->
            annotations.stream().filter(each -> each.contains(site)).findFirst().map(ranges::get));
  }

  /** Returns the start of the innermost declaration around a site. */
  Site around(Site site) {
    return ranges.keySet().stream()
        .filter(range -> range.contains(site))
        .reduce((outer, inner) -> inner)
        .map(ranges::get)
        .map(range ->
            new Site(
                range.file(),
                range.startLine(),
                range.startColumn(),
                range.startLine(),
                range.startColumn()))
        .orElse(Site.startOf(text.path()));
  }

  private void add(TypeDeclaration type, Declaration outer) {
    Declaration found =
        named(type.name(), outer)
            .filter(each -> !each.keyword().matches("fun|va."))
            .findFirst()
            .orElse(outer);
    add(type.site(), type.nameSite(), type.annotations(), found);
    for (Variable field : type.fields()) {
      named(field.name(), found)
          .findFirst()
          .ifPresent(property -> add(field.site(), field.site(), field.annotations(), property));
    }
    type.methods().stream()
        .filter(method -> !method.isGenerated())
        .forEach(method -> add(method, found));
    type.memberTypes().forEach(member -> add(member, found));
  }

  /** A constructor stands for its class, whose properties it sets. */
  private void add(Method method, Declaration owner) {
    Set<Integer> lines =
        anchorsIn.apply(method.site()).stream()
            .map(anchor -> anchor.origin().callLine())
            .collect(Collectors.toSet());
    String property = BeanProperties.ofAccessor(method.name()).orElse(method.name());
    Declaration found =
        Stream.concat(
                named(method.name(), owner),
                kotlin.declarations().stream()
                    .filter(each ->
                        each.name().equalsIgnoreCase(property) && owner.holds(each.nameStart())))
            .max(
                Comparator.comparing((Declaration each) ->
                    lines.stream()
                        .filter(line ->
                            line >= text.lineOf(each.start()) && line <= text.lineOf(each.end()))
                        .count()))
            .orElse(owner);
    add(method.site(), method.nameSite(), method.annotations(), found);
    for (Variable parameter : method.parameters()) {
      Matcher name =
          Pattern.compile("\\b" + Pattern.quote(parameter.name()) + "\\s*+:")
              .matcher(kotlin.code())
              .region(found.nameStart(), found.end());
      if (name.find()) {
        add(
            parameter.site(),
            parameter.site(),
            parameter.annotations(),
            new Declaration("", parameter.name(), found.nameStart(), name.start(), name.end()));
      }
    }
  }

  private Stream<Declaration> named(String name, Declaration outer) {
    return kotlin.declarations().stream()
        .filter(each -> each.name().equals(name) && outer.holds(each.nameStart()));
  }

  private void add(Site whole, Site name, List<Annotation> written, Declaration found) {
    ranges.put(whole, text.site(found.start(), found.end()));
    Site itsName = text.site(found.nameStart(), found.nameStart() + found.name().length());
    ranges.put(name, itsName);
    for (Annotation annotation : written) {
      annotations.add(annotation.site());
      ranges.put(
          annotation.site(),
          Pattern.compile("@[\\w.:]*?\\b" + Pattern.quote(annotation.simpleName()) + "\\b")
              .matcher(kotlin.code())
              .region(found.start(), found.nameStart())
              .results()
              .reduce((earlier, later) -> later)
              .map(each -> kotlin.expressionAround(each.start(), each.end()))
              .orElse(itsName));
    }
  }
}
