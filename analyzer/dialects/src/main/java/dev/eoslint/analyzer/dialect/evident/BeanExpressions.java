package dev.eoslint.analyzer.dialect.evident;

import dev.eoslint.analyzer.dialect.spi.TextParser;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.knowledge.names.BeanProperties;
import dev.eoslint.analyzer.knowledge.names.Words;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.FileKind;
import dev.eoslint.analyzer.symbols.ConstantTexts;
import dev.eoslint.analyzer.symbols.JavaProject;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import dev.eoslint.analyzer.symbols.TypedExpression;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads a topic such as <code>#{names.orders}</code> in a listener's annotation as the call that it
 * is.
 */
@TextParser
final class BeanExpressions {
  private static final Pattern MEMBER = Pattern.compile("#\\{@?(\\w+)\\.(\\w+)(?:\\(\\))?}");

  private BeanExpressions() {}

  /** Returns the getters behind the topics of the annotation at {@code entry}. */
  static Stream<TypedExpression> ofListenerAt(Site entry, JavaProject project) {
    return project.sources().file(entry.file()).stream()
        .filter(file -> file.kind() == FileKind.JAVA)
        .flatMap(file -> project.typesIn(file).stream())
        .flatMap(type ->
            type.declaredMethods()
                .flatMap(MethodSymbol::annotationsWithOwner)
                .filter(annotation -> annotation.site().equals(entry))
                .limit(1)
                .flatMap(annotation -> ConstantTexts.in(annotation, type, "topics").stream())
                .map(MEMBER::matcher)
                .filter(Matcher::matches)
                .flatMap(use ->
                    beansNamed(use.group(1), type)
                        .flatMap(bean -> getter(use.group(2), bean, entry))));
  }

  private static Stream<TypeSymbol> beansNamed(String name, TypeSymbol listener) {
    JavaProject project = listener.project();
    return name.equals("__listener")
        ? Stream.of(listener)
        : project.sources().javaFilesNamed(Words.capitalized(name)).stream()
            .flatMap(file -> project.typesIn(file).stream().limit(1));
  }

  private static Stream<TypedExpression> getter(String member, TypeSymbol bean, Site site) {
    return Stream.of(BeanProperties.getterOf(member), member)
        .filter(name -> !bean.methods(name, 0).isEmpty())
        .limit(1)
        .map(name ->
            new TypedExpression(
                new Expression.Call(site, Optional.empty(), name, List.of()), bean));
  }
}
