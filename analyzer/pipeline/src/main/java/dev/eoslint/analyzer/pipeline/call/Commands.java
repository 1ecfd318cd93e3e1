package dev.eoslint.analyzer.pipeline.call;

import dev.eoslint.analyzer.dialect.effect.call.OperationName;
import dev.eoslint.analyzer.dialect.effect.catalogue.Unlisted;
import dev.eoslint.analyzer.dialect.effect.idempotency.KafkaTransactions;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.engine.spi.UnfollowedCall;
import dev.eoslint.analyzer.engine.state.HeapObject;
import dev.eoslint.analyzer.engine.state.Sources;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.knowledge.names.Guess;
import dev.eoslint.analyzer.pipeline.call.KnownCalls.OutwardCall;
import dev.eoslint.analyzer.symbols.JavaType;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Guesses which calls without source code in a Kafka transaction are commands, that is, change
 * another system, which an abort does not undo. A call on a collaborator is one if its result is
 * dropped, since it can then only be made for its effect, or if its verb says so.
 */
public record Commands(CallDefaults defaults, FactCollector facts) {

  /** What a call is taken to do. */
  enum Role {
    /** It is outside a transaction, or its library is known. */
    NONE,
    /** It reads, computes, observes, or stays in the process or in Kafka. */
    HARMLESS,
    /** It may be a command, or it is named like one that can be repeated. */
    DOUBTFUL,
    COMMAND
  }

  Collaborator targetOf(UnfollowedCall call) {
    return Collaborator.of(call, facts.trace().guesserAt(call.site()));
  }

  Role roleOf(UnfollowedCall call) {
    return isUnknown(call) && KafkaTransactions.surround(call.state(), call.frame())
        ? guess(call)
        : Role.NONE;
  }

  /** Returns the role that a call has if it turns out to be in a transaction. */
  Role roleInTransaction(UnfollowedCall call) {
    return isUnknown(call) ? guess(call) : Role.NONE;
  }

  private boolean isUnknown(UnfollowedCall call) {
    return call.reason() == UnfollowedCall.Reason.NOT_IN_VIEW
        && call.type()
            .map(JavaType::name)
            .filter(type -> type.startsWith("java.") || defaults.isUnderstood(type))
            .isEmpty();
  }

  private Role guess(UnfollowedCall call) {
    OutwardCall outward = UnseenCalls.outward(call, true, false);
    if (defaults.unlisted(outward).filter(row -> row != Unlisted.ACTS).isPresent()
        || defaults.changesOwnObject(outward)
        || UnseenCalls.writesToMemory(call)
        || new UnseenCalls(defaults).isInheritedAndHarmless(call)
        || (defaults.isHarmless(outward) && !OperationName.of(call.method()).changes())) {
      return Role.NONE;
    }
    Collaborator target = targetOf(call);
    boolean getsData = !Sources.ofAll(call.arguments(), call.state()).isEmpty();
    if (staysInKafka(call, target) || onlyRunsFunction(call)) {
      return Role.HARMLESS;
    } else if (isHarmless(call, target, getsData && CallDefaults.isUnansweredQuery(outward))) {
      return getsData && outward.dropped() && mayChange(call, target)
          ? Role.DOUBTFUL
          : Role.HARMLESS;
    }
    Role role = byUse(call, target);
    return role == Role.COMMAND
            && (target.operation(call.method()).overwrites()
                || maySendToKafka(call.method(), target)
                || givesFunction(call, target)
                || (CallDefaults.isQuery(call.method(), target.guesser())
                    && target.guesser().matches(Guess.EXISTENCE_CHECK, call.method()))
                || target.guesser().matches(Guess.LOCAL_WRITER, target.name()))
        ? Role.DOUBTFUL
        : role;
  }

  /**
   * Nothing but a name suggests that there is no effect in {@code counterService.increment(order)}
   * and {@code till.checkOut(cart)}.
   */
  private static boolean mayChange(UnfollowedCall call, Collaborator target) {
    OperationName name = target.operation(call.method());
    boolean changesService =
        target.endsWith(Guess.SYSTEM_WORD) && (name.changes() || name.overwrites());
    boolean asks =
        name.asks()
            && !target.guesser().matches(Guess.VALIDATING_METHOD, call.method())
            && !isStatic(call)
            && !target.observes()
            && !target.staysInProcess();
    return target.reach() == Collaborator.Reach.HELD && (changesService || asks);
  }

  private static boolean isHarmless(UnfollowedCall call, Collaborator target, boolean unanswered) {
    String method = call.method();
    OperationName name = target.operation(method);
    if (target.guesser().matches(Guess.COMMAND_METHOD, method)
        && !call.arguments().isEmpty()
        && (!target.endsWith(Guess.IN_MEMORY_WORD)
            || target.guesser().occursIn(Guess.BUSINESS_WORD, method))) {
      // An audit log that saves, or a mapper that inserts, is a table.
      return false;
    }
    return target.observes()
        || target.staysInProcess()
        || UnseenCalls.isInBuilderChain(call)
        || (!target.isExternal() && isBookkeeping(method, target))
        || (!unanswered && !name.changes() && onlyAnswers(method, target))
        || (target.guesser().matches(Guess.SETTING_METHOD, method)
            && name.overwrites()
            && (call.arguments().size() <= 1 || !target.isExternal()));
  }

  /** As in {@code updateMetrics} and {@code addToBatch}, but not in {@code sendBatch}. */
  static boolean isBookkeeping(String method, Collaborator target) {
    return target.guesser().ends(Guess.INSTRUMENT_WORD, method)
        || (target.guesser().ends(Guess.IN_MEMORY_WORD, method)
            && (target.operation(method).hasOnly(Guess.IN_MEMORY_VERB)
                || !target.operation(method).changes()));
  }

  static boolean onlyAnswers(String method, Collaborator target) {
    return target.operation(method).asks()
        || CallDefaults.answers(method, target.guesser())
        || target.operation(method).hasOnly(Guess.HARMLESS_VERB);
  }

  static boolean staysInKafka(UnfollowedCall call, Collaborator target) {
    // A repository of topics is still a database.
    boolean named =
        !target.endsWith(Guess.DATABASE_WORD)
            && target
                .guesser()
                .occursIn(
                    Guess.KAFKA_WORD, target.describe(call.method()).replace("DeadLetter", "Dlq"));
    return named
        || call.arguments().stream()
            .anyMatch(each ->
                UnseenCalls.isClient(each, call.state()) || isProducerRecord(each, call.state()));
  }

  private static boolean isProducerRecord(AbstractValue value, State state) {
    return value
        .typeIfOpaque()
        .or(() ->
            state.object(value, HeapObject.LibraryObject.class).map(HeapObject.LibraryObject::type))
        .filter(type -> type.simpleName().equals("ProducerRecord"))
        .isPresent();
  }

  private static boolean maySendToKafka(String method, Collaborator target) {
    return target.reach() == Collaborator.Reach.OWN
        ? target.guesser().matches(Guess.OWN_SEND_METHOD, method)
        : target.endsWith(Guess.RELAY_WORD)
            && !target.guesser().occursIn(Guess.SYSTEM_WORD, target.name())
            && target.guesser().matches(Guess.RELAY_SEND_METHOD, method);
  }

  /** A retry helper or an executor only runs the function, whose code is judged itself. */
  private static boolean givesFunction(UnfollowedCall call, Collaborator target) {
    return !target.isExternal()
        && call.arguments().stream()
            .anyMatch(each -> call.state().object(each, HeapObject.Closure.class).isPresent());
  }

  /**
   * Returns whether a static helper gets nothing but constants and a function, whose code is judged
   * itself.
   */
  static boolean onlyRunsFunction(UnfollowedCall call) {
    Map<Boolean, List<AbstractValue>> functions =
        call.arguments().stream()
            .collect(
                Collectors.partitioningBy(
                    each -> call.state().object(each, HeapObject.Closure.class).isPresent()));
    return isStatic(call)
        && !functions.getOrDefault(true, List.of()).isEmpty()
        && functions.getOrDefault(false, List.of()).stream()
            .allMatch(each -> each.text().isPresent());
  }

  /** The name of a class that is not declared reads as a variable. */
  static boolean isStatic(UnfollowedCall call) {
    return call.receiver().isEmpty()
        || Syntax.receiverAt(call.site(), call.frame())
            .flatMap(Expression::simpleName)
            .filter(name -> Character.isUpperCase(name.charAt(0)))
            .isPresent();
  }

  private static Role byUse(UnfollowedCall call, Collaborator target) {
    Use use = new Use(call, target, Syntax.isDropped(call.site(), call.frame()));
    return switch (target.reach()) {
      case DATA -> use.onData();
      case CHAINED -> use.inChain();
      case OWN -> use.onItself();
      case HELD -> use.onHeld();
    };
  }

  /**
   * Judges one call by its receiver and its verb. The less certain it is that the receiver is a
   * collaborator, the more clearly the verb must name a change.
   */
  private record Use(UnfollowedCall call, Collaborator target, boolean dropped) {

    Role onData() {
      return commandIf(
          leavesProcess() && (is(Guess.COMMAND_METHOD) || is(Guess.SELF_SENDING_METHOD)));
    }

    Role inChain() {
      return commandIf(
          leavesProcess()
              || (namesSystem()
                  && !is(Guess.COLLECTION_FILLING_METHOD)
                  && (changes() || (is(Guess.RUNNING_METHOD) && dropped))));
    }

    Role onItself() {
      if (leavesProcess() || (namesSystem() && (dropped || is(Guess.RUNNING_METHOD)))) {
        return buildsWhatIsSent() ? Role.DOUBTFUL : Role.COMMAND;
      } else if (dropped && !call.arguments().isEmpty()) {
        return changes() ? Role.COMMAND : Role.DOUBTFUL;
      }
      return Role.HARMLESS;
    }

    Role onHeld() {
      if (leavesProcess()
          || (is(Guess.RUNNING_METHOD)
              && target.guesser().occursIn(Guess.BUSINESS_WORD, target.describe(call.method())))) {
        return Role.COMMAND;
      } else if (call.arguments().isEmpty()) {
        return commandIf(
            dropped
                && (is(Guess.EXECUTING_METHOD)
                    || (namesSystem() && (changes() || is(Guess.RUNNING_METHOD)))));
      } else if (dropped) {
        return isVague() && !namesSystem() ? Role.DOUBTFUL : Role.COMMAND;
      }
      boolean remote = target.guesser().matches(Guess.REMOTE_CLIENT_TYPE, target.name());
      if (changes()
          && (remote
              || target.guesser().occursIn(Guess.DATABASE_WORD, target.name())
              || !mayComputeResult())) {
        return Role.COMMAND;
      }
      return remote ? Role.DOUBTFUL : Role.HARMLESS;
    }

    /** A callback, a static helper, or an undeclared variable that is filled like a collection. */
    private boolean isVague() {
      return target.endsWith(Guess.CALLBACK_WORD)
          || (isStatic(call) && !changes())
          || (call.type().isEmpty() && is(Guess.COLLECTION_FILLING_METHOD));
    }

    /** As in {@code Payment.create(order)} and {@code pricing.addTax(price)}. */
    private boolean mayComputeResult() {
      return isStatic(call)
          || target.endsWith(Guess.CALLBACK_WORD)
          || is(Guess.SUMMING_METHOD)
          || (!target.isExternal() && !is(Guess.CREATING_METHOD));
    }

    /** In {@code producer.send(settle(bet))}, the method is likely to convert the record. */
    private boolean buildsWhatIsSent() {
      return Syntax.expressionsAround(call.site(), call.frame()).stream()
          .anyMatch(code ->
              code instanceof Expression.Call outer
                  && outer.name().equals("send")
                  && outer.arguments().stream()
                      .limit(1)
                      .map(Expression::site)
                      .anyMatch(call.site()::equals));
    }

    private boolean changes() {
      return target.operation(call.method()).changes() && (dropped || !call.arguments().isEmpty());
    }

    private boolean leavesProcess() {
      return changes() && !target.operation(call.method()).hasOnly(Guess.IN_MEMORY_VERB);
    }

    private boolean namesSystem() {
      return target.isExternal() || target.namesSystem(call.method());
    }

    private boolean is(Guess guess) {
      return target.guesser().matches(guess, call.method());
    }

    private static Role commandIf(boolean command) {
      return command ? Role.COMMAND : Role.HARMLESS;
    }
  }
}
