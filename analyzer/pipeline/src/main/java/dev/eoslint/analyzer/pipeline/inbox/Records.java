package dev.eoslint.analyzer.pipeline.inbox;

import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.model.FixContext.RecordVariable;
import dev.eoslint.analyzer.model.FreeNames;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.LocalSymbol;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds the variables that hold the consumed record in the user's code. Its position identifies a
 * retry, whereas only the user knows whether a field identifies an event.
 *
 * @param entry the method that receives the record
 * @param copiesRecord whether a retry gets a copy of the record, which has another position
 */
public record Records(MethodSymbol entry, boolean copiesRecord) {
  static final String RECORD = "ConsumerRecord";
  private static final Set<String> BATCHES = Set.of("List", "Collection", "Set", RECORD + "s");

  /**
   * Returns the variable with the position of the record at a place in the receiving method. A
   * Spring listener of single records can declare one.
   */
  public Optional<RecordVariable> inEntry(Site place) {
    return positionIn(entry, place)
        .map(name -> new RecordVariable(name, /* exists= */ true))
        .or(() ->
            Optional.of(new RecordVariable(freeName("record", List.of(entry)), /* exists= */ false))
                .filter(any -> !copiesRecord && isOfSpring() && batch().isEmpty()));
  }

  /** Returns the record or its metadata at a place of any method. */
  public Optional<String> positionIn(MethodSymbol method, Site place) {
    return recordIn(method, place).or(() -> visible(RECORD + "Metadata", method, place));
  }

  Optional<String> recordIn(MethodSymbol method, Site place) {
    return visible(RECORD, method, place);
  }

  private Optional<String> visible(String type, MethodSymbol method, Site place) {
    return Stream.of(
            method.declaration().parameters().stream(),
            method
                .find(Statement.Loop.class)
                .filter(loop -> loop.site().contains(place))
                .flatMap(loop -> loop.element().stream()),
            method
                .find(Expression.Lambda.class)
                .filter(function -> function.site().contains(place))
                .flatMap(function -> function.parameters().stream()))
        .flatMap(variables -> variables)
        .filter(each -> !copiesRecord && hasType(each, type, method))
        .map(Variable::name)
        .findFirst();
  }

  /** Returns whether a variable has a type, which that of a batch's element need not spell. */
  private boolean hasType(Variable variable, String type, MethodSymbol method) {
    return method.owner().resolve(variable.type()).simpleName().equals(type)
        || (type.equals(RECORD)
            && getsRecords()
            && roundsOverBatch().anyMatch(round -> round.element().equals(variable)));
  }

  /** Returns whether the receiving method is a listener of Spring Kafka. */
  public boolean isOfSpring() {
    return entry
        .owner()
        .annotationTypes(entry.declaration().annotations())
        .anyMatch(name -> name.startsWith("org.springframework.kafka."));
  }

  /** Returns the parameter in which the receiving method gets many records or payloads. */
  Optional<Variable> batch() {
    return entry.declaration().parameters().stream()
        .filter(each -> BATCHES.contains(each.type().simpleName()) && !each.hasAnnotation("Header"))
        .findFirst();
  }

  /** Returns whether the elements of that batch are records, and not only their payloads. */
  boolean getsRecords() {
    return batch().stream()
        .map(Variable::type)
        .flatMap(type -> Stream.concat(Stream.of(type), type.arguments().stream()))
        .anyMatch(type -> type.simpleName().startsWith(RECORD));
  }

  /** A loop or a {@code forEach} over the batch. */
  record Round(Site site, Variable element) {}

  Stream<Round> roundsOverBatch() {
    Predicate<Optional<Expression>> isBatch =
        code -> code.filter(it -> batch().filter(entry.part(it)::names).isPresent()).isPresent();
    return Stream.concat(
        entry
            .find(Statement.Loop.class)
            .filter(loop -> isBatch.test(loop.iterable()))
            .flatMap(loop -> loop.element().map(each -> new Round(loop.site(), each)).stream()),
        entry
            .find(Expression.Call.class)
            .filter(call -> call.name().equals("forEach") && isBatch.test(call.scope()))
            .flatMap(call ->
                call.arguments().get(0) instanceof Expression.Lambda body
                    ? body.parameters().stream().map(each -> new Round(call.site(), each))
                    : Stream.empty()));
  }

  /** Returns whether a loop runs over the records of a batch or a poll. */
  public boolean isOverRecords(Statement.Loop loop) {
    return loop.element().filter(each -> each.type().simpleName().equals(RECORD)).isPresent()
        || (entry.declaration().site().contains(loop.site())
            && loop.iterable().stream()
                .anyMatch(all ->
                    entry.declaration().parameters().stream().anyMatch(entry.part(all)::names)));
  }

  /** Returns {@code name}, with a number if one of the methods or its class uses that already. */
  static String freeName(String name, Collection<MethodSymbol> methods) {
    return FreeNames.choose(each -> methods.stream().anyMatch(method -> uses(each, method)), name);
  }

  private static boolean uses(String name, MethodSymbol method) {
    return method.owner().field(name).isPresent()
        || Stream.concat(
                method.declaration().parameters().stream(),
                method.locals().stream().map(LocalSymbol::declaration))
            .anyMatch(variable -> variable.name().equals(name));
  }
}
