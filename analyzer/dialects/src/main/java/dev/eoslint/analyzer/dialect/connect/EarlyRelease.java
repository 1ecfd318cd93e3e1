package dev.eoslint.analyzer.dialect.connect;

import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.facts.EvidentHarms;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.knowledge.names.Guess;
import dev.eoslint.analyzer.model.DeliveryHazard;
import dev.eoslint.analyzer.model.Explanation;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import dev.eoslint.analyzer.symbols.TypedExpression;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds where a source task gives up its input in {@code poll}, by declared types. */
record EarlyRelease(TypeSymbol task, Set<MethodSymbol> reached, List<Site> releases) {

  private static final Explanation WORDS =
      Explanation.of(
          "Source task deletes or acknowledges its input before Kafka has the records.",
          "Connect sends them after poll() has returned, so a crash or an outage loses them.",
          "Release the input in commitRecord(), once all of its records are acknowledged.");

  /** A task whose callbacks note what Kafka has may release just that in a later poll. */
  static Optional<DeliveryHazard> of(PlugIns.Task task, Stream<MethodSymbol> callbacks) {
    Site poll = task.work().declaration().nameSite();
    EarlyRelease told = new EarlyRelease(task.type(), new HashSet<>(), new ArrayList<>());
    callbacks.forEach(callback -> told.walk(callback, poll));
    EarlyRelease polls = new EarlyRelease(task.type(), new HashSet<>(), new ArrayList<>());
    polls.walk(task.work(), poll);
    return polls.releases.stream()
        .findFirst()
        .filter(any -> told.reached.stream().noneMatch(EarlyRelease::usesState))
        .map(site -> EvidentHarms.acknowledgedEarly(site, poll, WORDS));
  }

  private static boolean usesState(MethodSymbol method) {
    return method
        .partsOf(Expression.class)
        .flatMap(code -> code.ownField().stream())
        .anyMatch(
            field -> !Guess.LOGGER_FIELD_TYPE.matches(field.declaration().type().simpleName()));
  }

  private static boolean isOnScratchFile(Expression call, MethodSymbol in) {
    return Stream.concat(
            Stream.of(in.declaration().name()),
            Syntax.partsOf(call).stream().flatMap(part -> part.lastName().stream()))
        .anyMatch(Guess.SCRATCH_FILE::matches);
  }

  /** Notes each release outside a handler, at the last call in the task's own class. */
  private void walk(MethodSymbol method, Site from) {
    boolean own = task.lineage().contains(method.owner());

    for (Expression.Call call : method.find(Expression.Call.class).toList()) {
      if (Syntax.handlersAround(call.site(), method)
          .anyMatch(it -> it.body().site().contains(call.site()))) {
        continue;
      }
      Optional<JavaType> type =
          call.scope().filter(it -> !(it instanceof Expression.This)).isEmpty()
              ? Optional.of(JavaType.of(own ? task : method.owner()))
              : method
                  .part(call)
                  .receiver()
                  .filter(it -> it.expression().variableName().isPresent())
                  .flatMap(TypedExpression::likelyType);
      Optional<MethodSymbol> callee =
          type.flatMap(JavaType::symbol).stream()
              .flatMap(it -> method.part(call).calleesOn(it).stream())
              .filter(it -> it.declaration().body().isPresent())
              .findFirst();

      String name = type.map(JavaType::simpleName).orElse("") + "." + call.name();
      if (callee.isPresent() && reached.add(callee.get())) {
        walk(callee.get(), own ? call.site() : from);
      } else if (callee.isEmpty()
          && Guess.INPUT_RELEASING_CALL.matches(name)
          && !isOnScratchFile(call, method)) {
        releases.add(own ? call.site() : from);
      }
    }
    reached.add(method);
  }
}
