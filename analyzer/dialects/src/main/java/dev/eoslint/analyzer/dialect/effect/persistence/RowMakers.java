package dev.eoslint.analyzer.dialect.effect.persistence;

import dev.eoslint.analyzer.dialect.effect.call.StoreSetup;
import dev.eoslint.analyzer.dialect.effect.guard.Store;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.knowledge.names.Guess;
import dev.eoslint.analyzer.knowledge.names.Words;
import dev.eoslint.analyzer.source.FileKind;
import dev.eoslint.analyzer.source.SourceFile;
import dev.eoslint.analyzer.symbols.JavaProject;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import dev.eoslint.analyzer.symbols.TypedExpression;
import java.util.List;
import java.util.stream.Stream;

/**
 * Searches the application for anything besides one save that can put a row into a table. It goes
 * by names, and takes every doubt for such a way.
 */
record RowMakers(TypeSymbol entity, Store table, Invocation save) {

  /** Returns whether each row of the table comes from this save, on this way to it. */
  boolean isOnlyOne() {
    return isOnlySave()
        && save.frame().entered().stream().noneMatch(this::hasSeveralCallers)
        && !StoreSetup.shows(StoreSetup::exportsRepositories, save)
        && project().filesReferringTo(entity, file -> true).stream().noneMatch(this::mayCascade)
        && !isFilledByStatement();
  }

  private boolean isOnlySave() {
    Stream<SourceFile> files =
        Stream.concat(Stream.of(entity), save.type().flatMap(JavaType::symbol).stream())
            .flatMap(type -> project().filesReferringTo(type, file -> true).stream());
    return files
            .distinct()
            .flatMap(file -> project().typesIn(file).stream())
            .flatMap(type ->
                type.find(Expression.class)
                    .filter(code -> maySave(new TypedExpression(code, type))))
            .map(Expression::site)
            .distinct()
            .count()
        <= 1;
  }

  private static boolean saves(String method) {
    return Guess.ENTITY_SAVING_METHOD.matches(method) || method.equals("merge");
  }

  /** Returns whether {@code type} is a repository of the entity. */
  private boolean stores(JavaType type) {
    return type.symbol().stream()
        .flatMap(own -> own.superTypes().stream())
        .flatMap(parent -> parent.arguments().stream())
        .anyMatch(argument -> argument.name().equals(JavaType.of(entity).name()));
  }

  /** Returns whether another caller of a method may pass an object without an id. */
  private boolean hasSeveralCallers(MethodSymbol method) {
    return method
            .callsIn(project().filesContaining(method.declaration().name()))
            .map(call -> call.expression().site())
            .distinct()
            .count()
        > 1;
  }

  /**
   * Returns whether a call or method reference saves, unless it is on a field that holds another
   * repository of the project.
   */
  private boolean maySave(TypedExpression code) {
    return code.expression().methodName().filter(RowMakers::saves).isPresent()
        && code.receiver()
            .flatMap(TypedExpression::ownField)
            .map(TypeSymbol.FieldSymbol::type)
            .filter(type ->
                type.symbol().isPresent() && !type.name().equals(save.typeName()) && !stores(type))
            .isEmpty();
  }

  /** Returns whether a file has another entity that may save this one along with itself. */
  private boolean mayCascade(SourceFile file) {
    return project().typesIn(file).stream()
        .filter(type -> !type.equals(entity))
        .anyMatch(type ->
            type.lineage().contains(entity)
                || type.declaration().fields().stream()
                    .flatMap(field -> field.annotations().stream())
                    .anyMatch(annotation -> annotation.member("cascade").isPresent()));
  }

  /** Returns whether a script, a change log or a statement in the code may insert rows. */
  private boolean isFilledByStatement() {
    List<String> names = table.names().stream().map(Words::relaxed).toList();
    return Stream.concat(
            Stream.of(FileKind.SQL, FileKind.XML, FileKind.YAML)
                .flatMap(kind -> project().sources().files(kind).stream()),
            Stream.of("INSERT", "insert into", "insertInto")
                .flatMap(word -> project().filesContaining(word).stream()))
        .map(file -> Words.relaxed(project().contentOf(file)))
        .anyMatch(text ->
            (text.contains("insert") || text.contains("loaddata"))
                && names.stream().anyMatch(text::contains));
  }

  private JavaProject project() {
    return save.frame().type().project();
  }
}
