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
                !isOnPollingThread(site, MOST_CALLS),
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
            .anyMatch(
                name ->
                    type.name().equals(PACKAGE + name)
                        || (type.name().equals(name)
                            && imports.has(PACKAGE + name)
                            && !imports.clashesWith(PACKAGE + name)));
  }

  /** A lambda can use a local variable only if that is never assigned. */
  private boolean isCapturable(Variable consumer, Site site) {
    boolean captured =
        code.localsAt(site).anyMatch(consumer::equals)
            && !bodyAround(site).contains(consumer.site());
    return !captured
        || code.all(Expression.Assignment.class)
            .noneMatch(it -> it.target().lastName().equals(Optional.of(consumer.name())));
  }

  /** Removes a local variable that held nothing but the old argument. */
  private Optional<TextEdit> unusedDeclaration(Expression argument) {
    if (!(argument instanceof Expression.Name name)) {
      return Optional.empty();
    }
    Site method = code.methodAround(name.site()).map(Method::site).orElseGet(code::whole);
    long uses = code.uses(name.identifier(), method);
    return code.statements(Statement.LocalVariables.class)
        .filter(locals -> uses == 1 && method.contains(locals.site()))
        .filter(locals -> locals.variables().size() == 1)
        .filter(locals -> locals.variables().get(0).name().equals(name.identifier()))
        .filter(locals -> locals.variables().get(0).initialiser().filter(this::isGroup).isPresent())
        .findFirst()
        .flatMap(locals -> code.text().removeLines(locals.site()));
  }

  private boolean isGroup(Expression value) {
    return value instanceof Expression.Literal
        || (value instanceof Expression.Call call && call.name().equals("groupMetadata"))
        || (value instanceof Expression.Creation creation
            && creation.type().simpleName().equals("ConsumerGroupMetadata"));
  }

  /** The code polls itself, or all calls of it in this file are on the polling thread. */
  private boolean isOnPollingThread(Site site, int calls) {
    Site body = bodyAround(site);
    if (callsOf("poll").anyMatch(poll -> bodyAround(poll).equals(body))) {
      return true;
    }
    List<Site> callers =
        code.methodAround(site).filter(method -> method.site().equals(body)).stream()
            .flatMap(method -> callsOf(method.name()))
            .toList();
    return calls > 0
        && !callers.isEmpty()
        && callers.stream().allMatch(caller -> isOnPollingThread(caller, calls - 1));
  }

  private Stream<Site> callsOf(String method) {
    return code.all(Expression.Call.class)
        .filter(call -> call.name().equals(method))
        .map(Expression::site);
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
