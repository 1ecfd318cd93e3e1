package dev.eoslint.analyzer.pipeline.program;

import dev.eoslint.analyzer.checker.program.Step;
import dev.eoslint.analyzer.checker.program.Step.Binding;
import dev.eoslint.analyzer.checker.program.Step.Completion;
import dev.eoslint.analyzer.dialect.spring.bean.SpringTypes;
import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.facts.Event;
import dev.eoslint.analyzer.facts.LibraryCalls.Call;
import dev.eoslint.analyzer.facts.Occurrence;
import dev.eoslint.analyzer.facts.Operation;
import dev.eoslint.analyzer.facts.Trace;
import dev.eoslint.analyzer.facts.Transactions;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.TreeWalk;
import dev.eoslint.analyzer.knowledge.library.ReportingMethods;
import dev.eoslint.analyzer.knowledge.names.BeanProperties;
import dev.eoslint.analyzer.model.Claim;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.TransactionScope;
import dev.eoslint.analyzer.pipeline.program.CallActions.Meaning;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypedExpression;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Describes a Kafka send as a step for the model checker: which transaction it joins, and how the
 * code learns of its outcome, as from a future or by blocking.
 */
record SendActions(FlowCode code, Trace trace, Programs.Role role) {
  Meaning of(Event event, Optional<Call> call, List<Event> events) {
    Operation.Send send = (Operation.Send) event.step().orElseThrow().operation();
    boolean transactional =
        send.producer().filter(known -> !known.identities().isEmpty()).isPresent();
    String topic = send.topic().text().orElse("");
    String name = call.map(Call::name).orElse("send");
    if (events.stream().anyMatch(each -> each.calls("send"))) {
      boolean begun =
          events.stream()
              .flatMap(each -> each.as(Event.ClientCall.class).stream())
              .anyMatch(each ->
                  !each.transactions().isEmpty()
                      || each.traits().contains(Event.Trait.PERHAPS_IN_TRANSACTION));
      boolean bound = begun || (transactional && !code.isInPlainMode(event));
      return new Meaning(
          name,
          new Step.Send(topic, bound ? Binding.PRODUCER : Binding.NONE, Completion.FUTURE),
          Optional.of(event));
    }
    boolean plain =
        send.producer()
            .filter(known -> known.identities().isEmpty() && known.isComplete())
            .isPresent();
    if (!code.isTransactional()
        && Transactions.around(event.frame()).kafka().stream()
            .anyMatch(scope -> scope.kind() == TransactionScope.Kind.LIBRARY_CALL)) {
      // The library commits when its caller subscribes, and fails unless the broker has the record.
      return new Meaning(
          name, new Step.Send(topic, Binding.NONE, Completion.MANAGED), Optional.of(event));
    }
    boolean bound =
        (transactional || (!plain && !Transactions.around(event.frame()).kafka().isEmpty()))
            && !(role == Programs.Role.RECOVERER && code.recoversAfterRollback());
    return new Meaning(
        name,
        new Step.Send(
            topic,
            bound ? Binding.THREAD : Binding.NONE,
            completion(event.site(), call, events),
            send.failsCommit() && isAloneInTry(event)),
        Optional.of(event));
  }

  /**
   * Returns whether a {@code try} around a send holds no other call that is likely to throw. The
   * search lets no computation fail, so the failure of a send stands for that of such a call.
   */
  private static boolean isAloneInTry(Event send) {
    List<Site> way = Occurrence.of(send).way();
    List<Statement> guarded = new ArrayList<>();
    for (Site call : way) {
      Optional<MethodSymbol> method = Syntax.methodAround(call, send.frame());
      if (guarded.isEmpty()) {
        method.stream()
            .flatMap(it -> it.find(Statement.Try.class))
            .map(Statement.Try::body)
            .filter(body -> body.site().contains(call))
            .forEach(guarded::add);
      } else {
        method.flatMap(it -> it.declaration().body()).ifPresent(guarded::add);
      }
    }
    return !guarded.isEmpty()
        && guarded.stream()
            .flatMap(code -> TreeWalk.find(Expression.Call.class, code))
            .allMatch(call ->
                way.contains(call.site())
                    || call.name().equals("send")
                    || ReportingMethods.contains(call.name())
                    || onlyReads(Syntax.typed(call, send.frame())));
  }

  /**
   * Returns whether a call has no arguments, and is a getter or runs none of the project's code.
   */
  private static boolean onlyReads(TypedExpression call) {
    return call.arguments().findAny().isEmpty()
        && call.ownCallees().stream()
            .allMatch(it ->
                it.declaration().isGenerated()
                    || BeanProperties.ofGetter(it.declaration().name()).isPresent());
  }

  private Completion completion(Site site, Optional<Call> call, List<Event> events) {
    String type = call.map(Call::type).orElse("");
    if (trace.meanings().isManaged(site) || call.isEmpty()) {
      return Completion.MANAGED;
    } else if (SpringTypes.isTemplate(type)) {
      return Completion.FUTURE;
    } else if (type.startsWith("reactor.") || type.contains("Reactive")) {
      return role == Programs.Role.USER_CODE ? Completion.MANAGED : Completion.FUTURE;
    } else if (events.stream().anyMatch(SendActions::waitsForSend)) {
      return Completion.BLOCKING;
    } else if (type.startsWith("org.springframework.")
        || call.get().method().endsWith("AndForget")) {
      return code.isStated(site)
              && code.flow().outputs().stream()
                  .noneMatch(output ->
                      output.site().equals(site)
                          && output
                              .confirmation()
                              .filter(claim -> claim.fact() == Claim.Confirmation.IGNORED)
                              .isPresent())
          ? Completion.MANAGED
          : Completion.NEVER;
    }
    return Completion.FUTURE;
  }

  /** A wait on a future of unknown origin does not show that the send is awaited. */
  private static boolean waitsForSend(Event event) {
    return event.is(Operation.Basic.WAIT)
        && event.step().filter(wait -> wait.sources().isEmpty()).isEmpty();
  }
}
