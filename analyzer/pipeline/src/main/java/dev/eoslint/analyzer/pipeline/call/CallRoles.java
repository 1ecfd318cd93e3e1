package dev.eoslint.analyzer.pipeline.call;

import dev.eoslint.analyzer.dialect.aop.ClientFallbacks;
import dev.eoslint.analyzer.dialect.delivery.Ports;
import dev.eoslint.analyzer.dialect.effect.idempotency.IdempotencyNames;
import dev.eoslint.analyzer.dialect.effect.persistence.DatabaseTransactions;
import dev.eoslint.analyzer.dialect.inject.ConstantNames;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.Sources;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.facts.LibraryCalls.Role;
import dev.eoslint.analyzer.knowledge.names.Guess;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Adds each library call to the interpreter's trace with a role that its receiver and arguments
 * show, such as parsing a record, setting an idempotency key header, or starting a new transaction.
 * The model checker's program is later built from these roles.
 */
public final class CallRoles {

  private static final Set<String> HEADERS =
      Set.of("header", "setHeader", "addHeader", "set", "add", "setRequestProperty");

  private final FactCollector facts;
  private final ClientFallbacks fallbacks;

  /** The transaction templates that do not join, each as its execution and its object there. */
  private final Set<List<Integer>> separateTemplates = new HashSet<>();

  /** The transaction managers that leave a rollback to the transaction's owner, named likewise. */
  private final Set<List<Integer>> lenientManagers = new HashSet<>();

  public CallRoles(FactCollector facts, ClientFallbacks fallbacks) {
    this.fallbacks = fallbacks;
    this.facts = facts;
  }

  /** Adds a call to the current trace. */
  void add(Invocation call) {
    if (call.method().startsWith("setPropagationBehavior")
        && ConstantNames.areGivenTo(call, "REQUIRES_NEW")) {
      objectsOf(call.receiver()).forEach(separateTemplates::add);
    } else if (call.method().equals("setGlobalRollbackOnParticipationFailure")
        && call.argument(0).flatMap(AbstractValue::text).equals(Optional.of("false"))) {
      objectsOf(call.receiver()).forEach(lenientManagers::add);
    }
    facts.trace().calls().add(call, () -> roleOf(call));
  }

  private Stream<List<Integer>> objectsOf(Optional<AbstractValue> value) {
    return value.stream()
        .flatMap(each -> each.references().stream())
        .map(object -> List.of(facts.execution(), object));
  }

  private Role roleOf(Invocation call) {
    String method = call.method();
    if (fallbacks.takesFailureOf(call)) {
      return Role.FALLS_BACK;
    } else if (Guess.PARSING_METHOD.matches(method)
        && !Sources.ofAll(call.arguments(), call.state()).isEmpty()) {
      return Role.PARSES_RECORD;
    } else if (HEADERS.contains(method)
        && call.arguments().size() == 2
        && call.arguments().get(0).text().filter(IdempotencyNames::isKeyHeader).isPresent()) {
      return Role.SETS_KEY;
    } else if (!separateTemplates.isEmpty()
        && objectsOf(call.receiver()).anyMatch(separateTemplates::contains)) {
      return Role.NEW_TRANSACTION;
    } else if (!lenientManagers.isEmpty()
        && objectsOf(call.receiverAttribute(DatabaseTransactions.MANAGER))
            .anyMatch(lenientManagers::contains)) {
      return Role.JOINS_WITHOUT_MARK;
    } else if (Ports.isCommand(call)) {
      return Role.COMMAND;
    }
    return !call.arguments().isEmpty()
            && call.arguments().stream().allMatch(each -> each.text().isPresent())
        ? Role.CONSTANT
        : Role.NONE;
  }
}
