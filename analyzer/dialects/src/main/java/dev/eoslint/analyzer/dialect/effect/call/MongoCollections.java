package dev.eoslint.analyzer.dialect.effect.call;

import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.ir.AnnotationMembers;
import dev.eoslint.analyzer.knowledge.names.Words;
import dev.eoslint.analyzer.symbols.ConstantTexts;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Tells which collection a call of {@code MongoTemplate} is about. */
public final class MongoCollections {
  private MongoCollections() {}

  /**
   * Returns the names that the arguments after the first give to it, by a class or a string. There
   * are none for another client, or if a string is not known.
   */
  public static List<String> namedBy(Invocation call) {
    if (StoreClient.ofSpringData(call.typeName()) != StoreClient.MONGODB) {
      return List.of();
    }
    List<String> names = new ArrayList<>();
    for (int index = 1; index < call.arguments().size(); index++) {
      Optional<String> text = call.arguments().get(index).text();
      if (text.isPresent()) {
        names.addAll(namesIn(text.get(), call));
      } else if (!names.isEmpty()) {
        return List.of();
      }
    }
    return List.copyOf(names);
  }

  /**
   * Returns the names that a string or a class stands for. A generic class, such as {@code
   * Document}, fits any collection.
   */
  private static List<String> namesIn(String text, Invocation call) {
    if (Stream.of("java.", "org.bson.", "com.mongodb.").anyMatch(text::startsWith)) {
      return List.of();
    }
    JavaType type = call.frame().type().named(text);
    return Stream.concat(
            Stream.of(type.simpleName()),
            type.symbol().stream().flatMap(entity -> declaredBy(entity).stream()))
        .toList();
  }

  /**
   * Returns whether a field singles out a document of the call's collection: its class declares it
   * as the id or as unique, or it is named after the collection, as {@code orderNumber} is.
   */
  static boolean isKey(String field, Invocation call) {
    String spelling = Words.joined(field);
    return namedBy(call).stream()
            .map(name -> Words.joined(name.replaceFirst("s$", "")))
            .anyMatch(spelling::startsWith)
        || call.arguments().stream()
            .skip(1)
            .flatMap(argument -> argument.text().stream())
            .flatMap(name -> call.frame().type().named(name).symbol().stream())
            .flatMap(entity -> entity.field(field).stream())
            .flatMap(member -> member.declaration().annotations().stream())
            .anyMatch(mark ->
                Set.of("Id", "MongoId").contains(mark.simpleName())
                    || AnnotationMembers.isTrue(mark, "unique"));
  }

  /** Returns the name in the {@code @Document} of a class or a superclass, if it has one. */
  public static List<String> declaredBy(TypeSymbol entity) {
    return entity.lineage().stream()
        .flatMap(type ->
            type.declaration().annotation("Document").stream()
                .flatMap(
                    document -> ConstantTexts.in(document, type, "collection", "value").stream()))
        .limit(1)
        .toList();
  }
}
