package dev.eoslint.analyzer.pipeline.program;

import dev.eoslint.analyzer.checker.program.Step;
import dev.eoslint.analyzer.checker.program.Step.Binding;
import dev.eoslint.analyzer.checker.program.Step.Completion;
import dev.eoslint.analyzer.dialect.spring.bean.SpringTypes;
import dev.eoslint.analyzer.facts.Event;
import dev.eoslint.analyzer.facts.LibraryCalls.Call;
import dev.eoslint.analyzer.facts.Operation;
import dev.eoslint.analyzer.facts.Trace;
import dev.eoslint.analyzer.facts.Transactions;
import dev.eoslint.analyzer.model.Claim;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.TransactionScope;
import dev.eoslint.analyzer.pipeline.program.CallActions.Meaning;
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
            topic, bound ? Binding.THREAD : Binding.NONE, completion(event.site(), call, events)),
        Optional.of(event));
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
