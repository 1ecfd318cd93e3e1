package dev.eoslint.analyzer.dialect.kafka.producer;

import dev.eoslint.analyzer.dialect.kafka.api.KafkaExceptions;
import dev.eoslint.analyzer.dialect.kafka.typestate.FatalError;
import dev.eoslint.analyzer.dialect.kafka.typestate.InTransaction;
import dev.eoslint.analyzer.dialect.kafka.typestate.ProducerTypestate;
import dev.eoslint.analyzer.engine.spi.Cause;
import dev.eoslint.analyzer.engine.spi.Failure;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.typestate.Typestate;
import dev.eoslint.analyzer.knowledge.library.TransactionExceptions;
import dev.eoslint.analyzer.model.ProducerCall;
import dev.eoslint.analyzer.model.Site;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * How the calls of a producer fail, and what they leave behind.
 *
 * <p>Source: {@code TransactionManager} (states {@code ABORTABLE_ERROR} and {@code FATAL_ERROR},
 * {@code maybeFailWithError}, which wraps all errors but those that fence), {@code
 * KafkaProducer.commitTransaction} (a timed-out call may be repeated).
 */
public final class ProducerFailures {

  private ProducerFailures() {}

  /** Returns how {@code invocation} can fail. */
  public static List<Failure> of(Invocation invocation) {
    List<Failure> general = general(invocation);
    return Stream.concat(
            general.stream(),
            named(invocation)
                .filter(named ->
                    general.stream().noneMatch(it -> it.exception().equals(named.exception()))))
        .toList();
  }

  /** Returns the failures of the call that a handler around it names. */
  private static Stream<Failure> named(Invocation invocation) {
    String call = invocation.method();
    if (!call.equals(TransactionExceptions.COMMIT)
        && !call.equals(TransactionExceptions.SEND_OFFSETS)) {
      return Stream.empty();
    }
    Site site = invocation.site();
    List<String> handled =
        invocation.frame().handled().stream().filter(KafkaExceptions::isKafkas).sorted().toList();
    return Stream.concat(
        TransactionExceptions.mayNeedAbort(call, handled).stream()
            .map(exception ->
                TransactionExceptions.isAbortable(call, exception)
                    ? abortable(exception, site)
                    : abortable(exception, site).unobserved()),
        handled.stream()
            .filter(exception -> TransactionExceptions.isFatal(call, exception))
            .map(exception -> new Failure(exception, fatal(site).effect())));
  }

  private static List<Failure> general(Invocation invocation) {
    Site site = invocation.site();
    return switch (invocation.method()) {
      case "initTransactions" ->
          List.of(
              Failure.of(KafkaExceptions.TIMEOUT),
              new Failure(KafkaExceptions.KAFKA, status -> Optional.of(new FatalError(site))));
      case "beginTransaction" -> List.of(fatal(site));
      case "send" ->
          List.of(
              fatalSend(site).unobserved(),
              wrapped(site),
              abortable(KafkaExceptions.SERIALIZATION, site));
      case "sendOffsetsToTransaction" ->
          List.of(fatal(site), wrapped(site), abortable(KafkaExceptions.COMMIT_FAILED, site));
      case "commitTransaction" -> ending(ProducerCall.Kind.COMMIT, invocation);
      case "abortTransaction" -> ending(ProducerCall.Kind.ABORT, invocation);
      case "close" -> List.of();
      default -> List.of(Failure.of(KafkaExceptions.KAFKA));
    };
  }

  private static List<Failure> ending(ProducerCall.Kind kind, Invocation invocation) {
    Site site = invocation.site();
    int loops = invocation.frame().loops().size();
    boolean aborts = kind == ProducerCall.Kind.ABORT;
    return List.of(
        aborts ? fenced(status -> Optional.of(afterAbort(status, site))) : fatal(site),
        aborts ? new Failure(KafkaExceptions.KAFKA, failsUnlessFailed(site)) : wrapped(site),
        new Failure(KafkaExceptions.TIMEOUT, unanswered(kind, site, loops)),
        new Failure(KafkaExceptions.INTERRUPT, unanswered(kind, site, loops)));
  }

  /**
   * A send alone does not show that its producer has transactions, and so can be fenced. On a
   * broker, a fenced send fails its future and does not throw.
   */
  private static Failure fatalSend(Site site) {
    return fenced(status ->
        status instanceof ProducerTypestate.Created || status instanceof ProducerTypestate.Unseen
            ? Optional.of(status)
            : fatal(site).effect().apply(status));
  }

  private static Failure fatal(Site site) {
    return fenced(status -> {
      if (status instanceof FatalError || status instanceof ProducerTypestate.Closed) {
        return Optional.of(status);
      }
      return Optional.of(new FatalError(site));
    });
  }

  /** It is thrown as it is. */
  private static Failure fenced(Function<Typestate, Optional<Typestate>> effect) {
    return new Failure(KafkaExceptions.FENCED, effect).with(Cause.none());
  }

  private static Typestate afterAbort(Typestate status, Site site) {
    if (status instanceof FatalError failed) {
      return new FatalError(
          failed.call(), failed.caught(), Optional.of(site), false, failed.fallback());
    } else if (status instanceof InTransaction open && open.behindFenced()) {
      return new FatalError(
          site, new FatalError.Fallback(open.caught().orElseThrow(), !open.loops().isEmpty()));
    }
    return new FatalError(site);
  }

  /** An abort that fails, for whatever reason, leaves a producer that can only be closed. */
  private static Function<Typestate, Optional<Typestate>> failsUnlessFailed(Site site) {
    return status ->
        status instanceof FatalError ? Optional.empty() : Optional.of(new FatalError(site));
  }

  /** An error that the transaction has to be aborted for, one of many. */
  private static Failure wrapped(Site site) {
    return abortable(KafkaExceptions.KAFKA, site).with(Cause.of(KafkaExceptions.API));
  }

  /** A producer that failed for good does not fail in any other way. */
  private static Failure abortable(String exception, Site site) {
    return new Failure(
        exception,
        status ->
            status instanceof FatalError
                ? Optional.empty()
                : Optional.of(whenFailed(status, site)));
  }

  /** A repeated call that fails for certain is the answer that had been missing. */
  private static Typestate whenFailed(Typestate status, Site site) {
    if (status instanceof ProducerTypestate.Unanswered unanswered
        && unanswered.call().equals(site)) {
      return new ProducerTypestate.Unseen();
    }
    return status instanceof InTransaction open ? open.whenFailed(site) : status;
  }

  private static Function<Typestate, Optional<Typestate>> unanswered(
      ProducerCall.Kind kind, Site site, int loops) {
    return status -> {
      if (status instanceof FatalError || status instanceof ProducerTypestate.Ready) {
        // The call throws at once, without waiting for an answer.
        return Optional.empty();
      } else if (status instanceof InTransaction open) {
        boolean repeated = loops > open.loops().size();
        return Optional.of(
            new ProducerTypestate.Unanswered(site, kind, repeated, Optional.empty()));
      } else if (status instanceof ProducerTypestate.Unseen
          || status instanceof ProducerTypestate.Initialised) {
        return Optional.of(
            new ProducerTypestate.Unanswered(site, kind, loops > 0, Optional.empty()));
      }
      return Optional.of(status);
    };
  }
}
