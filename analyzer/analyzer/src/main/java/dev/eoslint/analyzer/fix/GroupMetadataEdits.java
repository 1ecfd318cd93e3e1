package dev.eoslint.analyzer.fix;

import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.TypeName;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.model.Site;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Passes {@code consumer.groupMetadata()} to {@code sendOffsetsToTransaction}. */
record GroupMetadataEdits(JavaCode code, JavaImports imports) {

  private static final String PACKAGE = "org.apache.kafka.clients.consumer.";

  /** Through how many calls within the file a method is traced back to the poll. */
  private static final int MOST_CALLS = 3;

  /** There is no fix unless exactly one consumer is in scope. */
  Optional<Patch> pass(Site site) {
    Optional<Expression> group =
        code.at(site, Expression.Call.class)
            .filter(call -> call.arguments().size() == 2)
            .map(call -> call.arguments().get(1));
    List<Variable> consumers = code.variablesAt(site).stream().filter(this::isConsumer).toList();
    if (group.isEmpty() || consumers.size() != 1 || !isCapturable(consumers.get(0), site)) {
      return Optional.empty();
    }
    Patch patch =
        Patch.of(new TextEdit(group.get().site(), consumers.get(0).name() + ".groupMetadata()"))
            .with(unusedDeclaration(group.get()).stream().toList())
            .riskyIf(
                !isOnPollingThread(group.get(), MOST_CALLS),
                "Only the thread that polls may call groupMetadata(), and this may be another.");
    return Optional.of(imports.withoutUnused(patch));
  }

  private boolean isConsumer(Variable variable) {
    TypeName type =
        variable.type().isInferred()
                && variable.initialiser().orElse(null) instanceof Expression.Creation creation
            ? creation.type()
            : variable.type();
    return type.arrayDepth() == 0
        && Stream.of("Consumer", "KafkaConsumer")
            .anyMatch(name ->
                type.name().equals(PACKAGE + name)
                    || (type.name().equals(name)
                        && imports.has(PACKAGE + name)
                        && !imports.clashesWith(PACKAGE + name)));
  }

  /**
   * Returns whether code at {@code site} can use a variable. A lambda can use a local only if that
   * is never assigned.
   */
  private boolean isCapturable(Variable consumer, Site site) {
    return bodyAround(site).contains(consumer.site())
        || code.all(Expression.Assignment.class)
            .map(it -> code.typed(it.target()))
            .noneMatch(target -> target.names(consumer) && target.local().isPresent());
  }

  /** Removes a local variable that held nothing but the old argument. */
  private Optional<TextEdit> unusedDeclaration(Expression argument) {
    return code.typed(argument)
        .local()
        .filter(local ->
            local.uses().count() == 1
                && local.declaration().initialiser().filter(this::isGroup).isPresent())
        .flatMap(local ->
            code.statements(Statement.LocalVariables.class)
                .filter(locals -> locals.variables().equals(List.of(local.declaration())))
                .findFirst())
        .flatMap(locals -> code.text().removeLines(locals.site()));
  }

  private boolean isGroup(Expression value) {
    return value instanceof Expression.Literal
        || value.isCallOf("groupMetadata")
        || (value instanceof Expression.Creation creation
            && creation.type().simpleName().equals("ConsumerGroupMetadata"));
  }

  /**
   * Returns whether the code around an expression polls itself, or all calls of it in this file are
   * on the polling thread.
   */
  private boolean isOnPollingThread(Expression use, int calls) {
    Site body = bodyAround(use.site());
    if (code.all(Expression.Call.class)
        .anyMatch(call -> call.name().equals("poll") && bodyAround(call.site()).equals(body))) {
      return true;
    }
    List<Expression.Call> callers =
        code.typed(use).method().filter(method -> method.declaration().site().equals(body)).stream()
            .flatMap(method ->
                code.all(Expression.Call.class).filter(call -> code.typed(call).mayCall(method)))
            .toList();
    return calls > 0
        && !callers.isEmpty()
        && callers.stream().allMatch(caller -> isOnPollingThread(caller, calls - 1));
  }

  /** Returns the innermost lambda or method around {@code site}. */
  private Site bodyAround(Site site) {
    return Stream.concat(
            code.around(site, Expression.Lambda.class).map(Expression::site).stream(),
            code.methodAround(site).map(Method::site).stream())
        .max(Comparator.naturalOrder())
        .orElseGet(code::whole);
  }
}
