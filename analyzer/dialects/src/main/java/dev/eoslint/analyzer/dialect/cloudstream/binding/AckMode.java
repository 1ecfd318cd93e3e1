package dev.eoslint.analyzer.dialect.cloudstream.binding;

import dev.eoslint.analyzer.config.spring.SpringProperty;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.model.Site;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * When the container of a binding commits offsets.
 *
 * <p>Source: {@code KafkaMessageChannelBinder.createConsumerEndpoint}.
 *
 * @param name the constant of {@code ContainerProperties.AckMode}
 * @param setting the property that selects it; empty for the default
 */
public record AckMode(String name, Optional<Site> setting) {
  static final String OF_BOOT = "spring.kafka.listener.ack-mode";

  /** Returns the mode, if it is known and the same in all profiles. */
  public static Optional<AckMode> of(Binding binding, Binders binders) {
    return agreed(binding.views().stream().map(view -> of(view, binders)).toList());
  }

  /** Returns the mode as long as no property from outside the sources selects one. */
  public static Optional<AckMode> assumed(Binding binding, Binders binders) {
    return agreed(
        binding.views().stream()
            .map(view -> of(view, binders, binders.isDecidedByProperties()))
            .toList());
  }

  private static Optional<AckMode> agreed(List<Optional<AckMode>> modes) {
    return modes.stream().map(mode -> mode.map(AckMode::name)).distinct().count() == 1
        ? modes.get(0)
        : Optional.empty();
  }

  static Optional<AckMode> of(BindingView view, Binders binders) {
    return of(view, binders, binders.isComplete());
  }

  private static Optional<AckMode> of(BindingView view, Binders binders, boolean defaultApplies) {
    if (binders.code().mentions("ListenerContainer") && binders.code().mentions("setAckMode")) {
      return Optional.empty();
    }
    Optional<SpringProperty> own = view.kafka("consumer.ack-mode");
    Optional<SpringProperty> old = view.kafka("consumer.auto-commit-offset");
    Optional<SpringProperty> boot = view.binder().find(OF_BOOT);
    if (own.isPresent()) {
      return named(own.get());
    } else if (!binders.knowsVersion() && (old.isPresent() || boot.isPresent())) {
      return Optional.empty();
    } else if (binders.isBefore(4, 2, 0) && BindingView.is(old, "false")) {
      return Optional.of(new AckMode("MANUAL", old.map(SpringProperty::site)));
    } else if (!binders.isBefore(4, 3, 1) && boot.isPresent()) {
      return named(boot.get());
    }
    return defaultApplies ? Optional.of(new AckMode("BATCH", Optional.empty())) : Optional.empty();
  }

  private static Optional<AckMode> named(SpringProperty property) {
    return BindingView.text(property)
        .map(text -> text.toUpperCase(Locale.ROOT).replace('-', '_'))
        .filter(LibraryName.ACK_MODE_CONSTANT::matches)
        .map(name -> new AckMode(name, Optional.of(property.site())));
  }

  public boolean isManual() {
    return name.startsWith("MANUAL");
  }

  public boolean isImmediate() {
    return isManual() && name.endsWith("IMMEDIATE");
  }
}
