package dev.eoslint.analyzer.dialect.cloudstream;

import dev.eoslint.analyzer.config.spring.SpringProperty;
import dev.eoslint.analyzer.dialect.cloudstream.binding.Binders;
import dev.eoslint.analyzer.dialect.cloudstream.binding.Binding;
import dev.eoslint.analyzer.dialect.cloudstream.binding.BindingView;
import dev.eoslint.analyzer.dialect.inject.Execution;
import dev.eoslint.analyzer.dialect.spring.bean.SpringBeans;
import dev.eoslint.analyzer.dialect.spring.bean.SpringTypes;
import dev.eoslint.analyzer.dialect.spring.delivery.ErrorHandlerSemantics;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.interpreter.FunctionRoots;
import dev.eoslint.analyzer.engine.spi.Engine;
import dev.eoslint.analyzer.facts.Delivery;
import dev.eoslint.analyzer.facts.Wording;
import dev.eoslint.analyzer.model.Claim;
import dev.eoslint.analyzer.model.FailureHandler;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.symbols.JavaType;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What becomes of a record whose listener throws.
 *
 * <p>Source: {@code KafkaMessageChannelBinder.createConsumerEndpoint} and {@code
 * AbstractMessageChannelBinder.registerErrorInfrastructure}.
 */
record FailureHandling(Binders binders, SpringBeans beans) {
  private static final String ATTEMPTS = "consumer.max-attempts";
  private static final String CUSTOMIZER = "ListenerContainerCustomizer";
  private static final List<String> HANDLER_SETTERS =
      List.of(
          "setCommonErrorHandler",
          "setErrorHandler",
          "setBatchErrorHandler",
          "setAfterRollbackProcessor");
  private static final JavaType CONTAINER =
      JavaType.library(SpringTypes.KAFKA + "listener.AbstractMessageListenerContainer");

  /**
   * How one input handles failures.
   *
   * @param handler the code or setting that drops the record, if the application chose it
   * @param claim empty if the sources do not decide
   */
  record Outcome(Optional<Delivery.ErrorHandler> handler, Optional<Claim> claim, Wording wording) {}

  /**
   * A verdict may assume that properties from outside change nothing. A finding needs the handler,
   * and may not.
   */
  Outcome of(Binding input, Site entry, boolean transactional, FunctionRoots roots, Execution at) {
    Outcome shown = inSources(input, entry, transactional, roots, at);
    return binders.isComplete()
        ? shown
        : new Outcome(
            Optional.empty(), shown.claim(), CloudStreamWording.ofListener(input.first()));
  }

  /**
   * Returns whether a binding could keep failed records, and nothing is set for them. That needs a
   * group. An enable-dlq under the name of the topic has its own finding.
   */
  boolean dropsByDefault(Binding input, Site entry, Outcome outcome) {
    Optional<Binding> topic = input.destination(Value.unknown()).text().flatMap(binders::binding);
    return outcome.claim().equals(Optional.of(skips(input, entry, false)))
        && binders.isComplete()
        && input.always(view -> view.common("group").isPresent())
        && topic.flatMap(named -> named.any(view -> view.kafka("consumer.enable-dlq"))).isEmpty();
  }

  private Outcome inSources(
      Binding input, Site entry, boolean transactional, FunctionRoots roots, Execution at) {
    Wording wording = CloudStreamWording.ofListener(input.first());
    Optional<SpringProperty> function = input.any(view -> view.common("error-handler-definition"));
    Optional<SpringProperty> bean =
        input.any(view -> view.kafka("consumer.common-error-handler-bean-name"));
    Optional<SpringProperty> deadLetters =
        input.any(view ->
            view.kafka("consumer.enable-dlq")
                .filter(set -> !BindingView.is(Optional.of(set), "false")));
    if (!binders.isDecidedByProperties()
        || binders.code().mentions("ListenerContainerWithDlqAndRetryCustomizer")) {
      return new Outcome(Optional.empty(), Optional.empty(), wording);
    } else if (isCustomized() || bean.isPresent()) {
      // Without transactions, the binder's own handlers end the failure before the container's.
      Optional<Delivery.ErrorHandler> handler =
          (isCustomized()
                  ? ofCustomizer(input, entry, roots, at)
                  : bean.flatMap(name -> named(name, roots, at)))
              .flatMap(object -> ErrorHandlerSemantics.describe(object, at.state()))
              .filter(own -> transactional || (deadLetters.isEmpty() && function.isEmpty()));
      return new Outcome(handler, handler.flatMap(FailureHandling::claimOf), wording);
    } else if (function.isPresent()) {
      // The function runs after the binder's attempts, and with transactions after the rollback.
      Optional<Delivery.ErrorHandler> logging =
          named(function.get(), roots, at)
              .flatMap(object -> ErrorHandlerSemantics.describe(object, at.state()))
              .filter(handler -> deadLetters.isEmpty())
              .map(handler -> new Delivery.ErrorHandler(handler.site(), handler.means(), true));
      return new Outcome(logging, logging.flatMap(FailureHandling::claimOf), wording);
    } else if (deadLetters.isPresent()) {
      return new Outcome(
          Optional.empty(),
          setAside(input, deadLetters.get().site())
              .filter(claim -> !Inputs.takesBatches(input) || !binders.isBefore(4, 0, 0)),
          wording);
    } else if (binders.code().mentions("errorChannel")
        || binders.code().mentions("ServiceActivator")) {
      return new Outcome(Optional.empty(), Optional.empty(), wording);
    }
    Optional<Site> attempts = input.any(view -> view.common(ATTEMPTS)).map(SpringProperty::site);
    return new Outcome(
        attempts.map(site -> new Delivery.ErrorHandler(site, FailureHandler.NO_RECOVERER, true)),
        Optional.of(skips(input, attempts.orElse(entry), transactional)),
        wording.with(
            Wording.Mistake.DROPPED_RECORD, CloudStreamWording.withoutDeadLetters(input.first())));
  }

  private boolean isCustomized() {
    return binders.code().mentions(CUSTOMIZER)
        && HANDLER_SETTERS.stream().anyMatch(binders.code()::mentions);
  }

  /** Returns the handler that the application's customizer gives to the container of an input. */
  private Optional<AbstractValue> ofCustomizer(
      Binding input, Site entry, FunctionRoots roots, Execution at) {
    AbstractValue container = at.state().reference(SpringTypes.provided(CONTAINER, Map.of()));
    AbstractValue destination = AbstractValue.of(input.destination(Value.unknown(entry)));
    AbstractValue group =
        input
            .any(view -> view.common("group"))
            .map(name -> AbstractValue.of(name.value()))
            .orElseGet(AbstractValue::opaque);
    SpringBeans.unique(beans.endingWith("." + CUSTOMIZER))
        .filter(bean -> !bean.isConditional())
        .map(bean -> roots.obtain(bean.method(), at.state()))
        .ifPresent(code ->
            at.engine()
                .run(
                    code,
                    List.of(container, destination, group),
                    at.state(),
                    at.atStartup().frame(),
                    Engine.Timing.IN_PLACE));
    return at.attribute(container, ErrorHandlerSemantics.HANDLER)
        .or(() -> at.attribute(container, ErrorHandlerSemantics.AFTER_ROLLBACK));
  }

  private Optional<AbstractValue> named(SpringProperty name, FunctionRoots roots, Execution at) {
    return BindingView.text(name)
        .flatMap(text -> SpringBeans.unique(beans.named(text)))
        .map(bean -> roots.obtain(bean.method(), at.state()));
  }

  private static Optional<Claim> claimOf(Delivery.ErrorHandler handler) {
    return switch (handler.means()) {
      case LOGGING_HANDLER, LOGGING_RECOVERER ->
          Optional.of(
              new Claim(
                  Claim.Failure.SKIPPED,
                  handler.site(),
                  "The error handler only logs a record that keeps failing."));
      case NO_RECOVERER ->
          Optional.of(
              new Claim(
                  Claim.Failure.RETRIED_THEN_SKIPPED,
                  handler.site(),
                  "The error handler retries a failed record and then skips it."));
      case RECOVERER ->
          Optional.of(
              new Claim(
                  Claim.Failure.SET_ASIDE,
                  handler.site(),
                  "The error handler gives a record that keeps failing to a recoverer."));
      case CATCH, ACKNOWLEDGMENT, RETRY_TOPIC, DEFAULT_HANDLER -> Optional.empty();
    };
  }

  private static Optional<Claim> setAside(Binding input, Site setting) {
    return input.always(view -> view.isOn("consumer.enable-dlq"))
        ? Optional.of(
            new Claim(
                Claim.Failure.SET_ASIDE,
                setting,
                "The binder sends a record that keeps failing to a dead-letter topic."))
        : Optional.empty();
  }

  /** Since 3.2, the container's own error handler retries a record that the binder does not. */
  private Claim skips(Binding input, Site site, boolean transactional) {
    boolean once =
        input.ever(view -> BindingView.is(view.common(ATTEMPTS), "1"))
            && (transactional || binders.isBefore(3, 2, 0));
    return once
        ? new Claim(
            Claim.Failure.SKIPPED, site, "The binder tries a record once and skips it if it fails.")
        : new Claim(
            Claim.Failure.RETRIED_THEN_SKIPPED,
            site,
            "The binder retries a failed record and then skips it.");
  }
}
