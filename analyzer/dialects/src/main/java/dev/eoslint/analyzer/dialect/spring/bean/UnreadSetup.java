package dev.eoslint.analyzer.dialect.spring.bean;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.UnreadInput;
import dev.eoslint.analyzer.symbols.JavaProject;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.TypedExpression;
import java.util.Optional;

/** Names the class outside the sources from which the project gets a factory or a template. */
public record UnreadSetup(JavaProject project) {

  /** Returns the class whose method has returned {@code value}, as an input of {@code place}. */
  public Optional<UnreadInput> of(AbstractValue value, UnreadInput.Kind kind, Site place) {
    return value
        .lostAt()
        .flatMap(origin ->
            callAt(origin)
                .flatMap(UnreadSetup::receiverOf)
                .filter(UnreadSetup::isUnread)
                .map(type -> new UnreadInput(place, kind, type.name(), origin)));
  }

  private Optional<TypedExpression> callAt(Site site) {
    return project
        .sources()
        .file(site.file())
        .filter(any -> site.hasExtension(".java") && site.library().isEmpty())
        .stream()
        .flatMap(file -> project.typesIn(file).stream())
        .filter(type -> type.declaration().site().contains(site))
        .reduce((outer, inner) -> inner)
        .flatMap(type ->
            type.find(Expression.Call.class)
                .filter(call -> call.site().equals(site))
                .findFirst()
                .map(call -> new TypedExpression(call, type)));
  }

  /** Returns the type of the last receiver in a chain of calls that has a known type. */
  private static Optional<JavaType> receiverOf(TypedExpression code) {
    return code.receiver()
        .flatMap(receiver -> receiver.likelyType().or(() -> receiverOf(receiver)));
  }

  /** Returns false also for the JDK and Spring, which only pass on what other code has created. */
  private static boolean isUnread(JavaType type) {
    return type.symbol().isEmpty()
        && !type.isVariable()
        && !type.name().startsWith("java.")
        && !type.name().startsWith("org.springframework.");
  }
}
