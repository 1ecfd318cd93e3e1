package dev.eoslint.analyzer.dialect.effect.persistence;

import dev.eoslint.analyzer.dialect.effect.call.IdleCode;
import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.facts.Event;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.knowledge.library.ApiTables;
import dev.eoslint.analyzer.source.Deferred;
import dev.eoslint.analyzer.symbols.JavaProject;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Finds the code that JPA, Hibernate or Spring Data runs when an entity is written, and that may
 * have an effect of its own. It is not run, since the sources do not show whether a retry changes
 * the row again.
 */
public final class EntityCallbacks {
  private static final Set<String> OBSERVERS = new TreeSet<>(ApiTables.names("entity-observers"));

  /** What happens to an entity. */
  enum Change {
    SAVE(ApiTables.names("entity-save-callbacks")),
    DELETE(ApiTables.names("entity-delete-callbacks"));

    private final Set<String> annotations;

    Change(Set<String> annotations) {
      this.annotations = annotations;
    }
  }

  private record Written(TypeSymbol entity, Change change) {}

  private final FactCollector facts;
  private final IdleCode idleCode;
  private final Deferred<List<TypeSymbol>> observers;
  private final Map<Written, List<Event.Attached>> known = new HashMap<>();

  public EntityCallbacks(JavaProject project, FactCollector facts, IdleCode idleCode) {
    this.facts = facts;
    this.idleCode = idleCode;
    this.observers =
        new Deferred<>(() ->
            OBSERVERS.stream()
                .flatMap(name -> project.filesContaining(name).stream())
                .filter(file -> !file.isInLibrary())
                .distinct()
                .flatMap(file -> project.typesIn(file).stream())
                .toList());
  }

  /** Attaches the callbacks of an entity to the call that writes it. */
  void attach(Optional<JavaType> entity, Change change, Invocation write) {
    entity.flatMap(JavaType::symbol).stream()
        .flatMap(type -> known.computeIfAbsent(new Written(type, change), this::find).stream())
        .forEach(callback -> facts.trace().add(callback, write.site(), write.frame()));
  }

  private List<Event.Attached> find(Written written) {
    TypeSymbol entity = written.entity();
    Stream<MethodSymbol> annotated =
        Stream.concat(entity.lineage().stream(), listenersOf(entity))
            .flatMap(type ->
                type.declaredMethods(method ->
                    written.change().annotations.stream().anyMatch(method::hasAnnotation)));
    Stream<MethodSymbol> observing =
        observers.get().stream()
            .filter(observer -> observes(observer, entity))
            .flatMap(observer ->
                observer.declaredMethods(method ->
                    method.name().startsWith("on")
                        && method.name().contains("Delete")
                            == (written.change() == Change.DELETE)));
    return Stream.concat(annotated, observing)
        .distinct()
        .filter(method ->
            method.declaration().hasAnnotation("DomainEvents") || !idleCode.isIdle(method))
        .map(EntityCallbacks::of)
        .toList();
  }

  private static Stream<TypeSymbol> listenersOf(TypeSymbol entity) {
    return entity.lineage().stream()
        .flatMap(owner ->
            owner.declaration().annotation("EntityListeners").stream()
                .flatMap(annotation -> annotation.member("value").stream())
                .flatMap(value -> Syntax.partsOf(value).stream())
                .flatMap(part ->
                    part instanceof Expression.ClassLiteral listener
                        ? owner.resolve(listener.type()).symbol().stream()
                        : Stream.empty()))
        .flatMap(listener -> listener.lineage().stream());
  }

  /** Returns whether a class listens to all entities, or names this one as its type argument. */
  private static boolean observes(TypeSymbol observer, TypeSymbol entity) {
    List<String> names =
        Stream.concat(
                Stream.of("Object"), entity.lineage().stream().map(it -> it.declaration().name()))
            .toList();
    return Stream.concat(
            observer.declaration().extended().stream(),
            observer.declaration().implemented().stream())
        .filter(parent -> OBSERVERS.contains(parent.simpleName()))
        .anyMatch(parent ->
            parent.arguments().isEmpty() || names.contains(parent.arguments().get(0).simpleName()));
  }

  private static Event.Attached of(MethodSymbol callback) {
    String name = "The entity callback '%s'".formatted(callback.displayName());
    return new Event.Attached(
        callback.declaration().site(),
        name + " may have side effects, and was not followed.",
        "Do its work where the entity is written, or review that it is safe to repeat.",
        Event.Matters.UNLESS_RUN,
        Optional.of(name));
  }
}
