package dev.eoslint.analyzer.pipeline.decision;

import dev.eoslint.analyzer.dialect.aop.Advices;
import dev.eoslint.analyzer.dialect.inject.Handlers;
import dev.eoslint.analyzer.engine.query.CalledNames;
import dev.eoslint.analyzer.facts.Event;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.facts.Operation;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.TypeName;
import dev.eoslint.analyzer.knowledge.names.Guess;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.model.DeliveryDependency;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.pipeline.program.FlowCode;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypedExpression;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Tells whether anything relies on the success of a send in code that only produces, and so has no
 * offset to commit. A database write or a confirmation to another system does. If nothing does, a
 * lost send gets a lower severity.
 */
record SenderReliance(FlowCode code, FactCollector facts) {

  /**
   * Annotations which show that a send matters: it announces a committed database change, or the
   * author has it retried.
   */
  private static final Set<String> RELYING =
      Set.of("TransactionalEventListener", "Retryable", "Retry");

  /** How many levels of callers to search: enough for a service, a facade and a controller. */
  private static final int MOST_LAYERS = 3;

  boolean isOn(Loss loss) {
    Site send = loss.site();
    return code.has(event -> event.is(Operation.Basic.DATABASE_WRITE))
        || code.trace()
            .has(step -> step.isSend() && code.trace().afterCommit(step.frame()).isPresent())
        || trustsAnswer(send)
        || code.trace().calls().all().anyMatch(Advices::retries)
        || facts.seen(DeliveryDependency.class).stream().anyMatch(step -> step.send().equals(send))
        || senderAndCallers().anyMatch(SenderReliance::relies)
        || (loss.visible()
            && (givesUpInput(send) || senderAndCallers().anyMatch(SenderReliance::saves)));
  }

  private Stream<MethodSymbol> senderAndCallers() {
    return withCallers(
        code.events(Event::isSend).flatMap(event -> event.frame().entered().stream().limit(1)));
  }

  /**
   * Returns whether the method seems to write to a database, as in {@code repository.save(order)}.
   * The caller of a sender may never have been interpreted, so this is a guess from names.
   */
  private static boolean saves(MethodSymbol method) {
    return callsIn(method)
        .filter(call -> Guess.CALLER_SAVING_METHOD.matches(call.name()))
        .flatMap(call -> call.scope().flatMap(Expression::variableName).stream())
        .anyMatch(Guess.STORE_VARIABLE::matches);
  }

  private static Stream<Expression.Call> callsIn(MethodSymbol method) {
    return method.find(Expression.Call.class);
  }

  /**
   * Returns whether the code uses the result of {@code StreamBridge.send}. Such code mistakes
   * {@code true} for the broker's acknowledgment, so it expects the record to have arrived.
   */
  private boolean trustsAnswer(Site send) {
    return !code.trace().meanings().isDropped(send)
        && code.trace().calls().at(send).anyMatch(call -> call.name().equals("StreamBridge.send"));
  }

  /**
   * Returns whether the send forwards input that its source will not deliver again, such as an
   * acknowledged message or a deleted file. A lost send then loses the only copy.
   */
  private boolean givesUpInput(Site send) {
    return leadingTo(send).anyMatch(it -> listens(it) || takesRecords(it) || settles(it));
  }

  /**
   * Returns whether callers take a normal return as proof of delivery, so that swallowing the
   * send's failure does harm. Either another broker's listener acknowledges its message by
   * returning, or a caller saves the change that the record was to announce.
   */
  boolean takesReturnForDelivery(Site send) {
    return (leadingTo(send).anyMatch(SenderReliance::listens)
            && leadingTo(send).noneMatch(SenderReliance::settles))
        || (!code.has(event -> event.is(Operation.Basic.DATABASE_WRITE))
            && senderAndCallers().anyMatch(SenderReliance::saves));
  }

  private Stream<MethodSymbol> leadingTo(Site send) {
    return withCallers(
        code.events(event -> event.isSend() && event.site().equals(send))
            .flatMap(event -> event.frame().entered().stream()));
  }

  private static boolean listens(MethodSymbol method) {
    List<String> annotations =
        method.declaration().annotations().stream().map(each -> each.simpleName()).toList();
    return annotations.stream().anyMatch(LibraryName.OTHER_BROKER_LISTENER::matches)
        || (annotations.contains("Override")
            && method.owner().superTypeNames().stream()
                .anyMatch(Guess.BROKER_LISTENER_TYPE::matches));
  }

  private static boolean settles(MethodSymbol method) {
    return CalledNames.in(method.declaration()).stream().anyMatch(Guess.SETTLING_METHOD::matches);
  }

  /**
   * Returns whether the method is handed consumed records, whose offsets will be committed even if
   * the send fails. A method that also returns records is left out: it is taken for an interceptor,
   * which only observes them.
   */
  private static boolean takesRecords(MethodSymbol method) {
    Predicate<TypeName> isRecords =
        type -> Set.of("ConsumerRecord", "ConsumerRecords").contains(type.simpleName());
    return !isRecords.test(method.declaration().returnType())
        && method.declaration().parameters().stream()
            .flatMap(
                each -> Stream.concat(Stream.of(each.type()), each.type().arguments().stream()))
            .anyMatch(isRecords);
  }

  /**
   * Returns the senders with their direct and indirect callers. They are found in the syntax,
   * because those that call through an interface have not been interpreted.
   */
  private static Stream<MethodSymbol> withCallers(Stream<MethodSymbol> senders) {
    Set<MethodSymbol> seen = new HashSet<>();
    return Stream.iterate(
            senders.filter(seen::add).toList(),
            layer -> layer.stream().flatMap(SenderReliance::callersOf).filter(seen::add).toList())
        .limit(MOST_LAYERS + 1)
        .flatMap(List::stream);
  }

  private static boolean relies(MethodSymbol method) {
    return Handlers.answersCommands(method)
        || method.declaration().annotations().stream()
            .anyMatch(each -> RELYING.contains(each.simpleName()));
  }

  private static Stream<MethodSymbol> callersOf(MethodSymbol method) {
    return Stream.concat(
        method
            .owner()
            .possibleUsersOf(method.declaration().name())
            .filter(caller -> caller.mayCall(method)),
        method.owner().superTypes().stream()
            .filter(type -> type.name().startsWith("java.util.function."))
            .flatMap(port -> callersThrough(port, method)));
  }

  /**
   * Finds the callers of a sender that implements a type such as {@code Consumer<Order>}. They
   * never mention the sender's class, so this searches the users of {@code Order} for a call on a
   * field of that type.
   */
  private static Stream<MethodSymbol> callersThrough(JavaType port, MethodSymbol sender) {
    return port.arguments().stream()
        .flatMap(data -> data.symbol().stream())
        .flatMap(data -> data.possibleUsersOf(sender.declaration().name()))
        .filter(caller ->
            caller
                .partsOf(Expression.Call.class)
                .anyMatch(call ->
                    call.mayCall(sender)
                        && call.receiver()
                            .flatMap(TypedExpression::likelyType)
                            .equals(Optional.of(port))));
  }
}
