package dev.eoslint.analyzer.dialect.spring.delivery;

import dev.eoslint.analyzer.config.spring.SpringProperty;
import dev.eoslint.analyzer.dialect.inject.AnnotationValue;
import dev.eoslint.analyzer.dialect.inject.Execution;
import dev.eoslint.analyzer.dialect.spring.bean.BootApplications;
import dev.eoslint.analyzer.dialect.spring.bean.SpringTypes;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.CallObserver;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.HeapObject.LibraryObject;
import dev.eoslint.analyzer.environment.Configurations;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.model.Site;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The settings of a container factory that decide when offsets are committed. */
final class CommitSettings implements CallObserver {
  private static final String ACK_MODE = "setAckMode";
  private static final String ASYNC_ACKS = "setAsyncAcks";

  private final Configurations configurations;
  private final BootApplications applications;
  private boolean changedElsewhere;

  CommitSettings(Configurations configurations, BootApplications applications) {
    this.applications = applications;
    this.configurations = configurations;
  }

  /** The {@code AckMode} of a container, and the place that determines it. */
  record AckMode(String name, Optional<Site> setting) {
    boolean isManual() {
      return name.startsWith("MANUAL");
    }

    boolean isImmediate() {
      return isManual() && name.endsWith("IMMEDIATE");
    }
  }

  @Override
  public Optional<AbstractValue> constant(String typeName, String field, Site site) {
    return typeName.startsWith(SpringTypes.KAFKA) && typeName.endsWith(".AckMode")
        ? Optional.of(AbstractValue.known(field, site))
        : Optional.empty();
  }

  @Override
  public void observe(Invocation call) {
    if ((call.method().equals(ACK_MODE) || call.method().equals(ASYNC_ACKS))
        && call.arguments().size() == 1) {
      Execution at = Execution.of(call);
      Optional<AbstractValue> factory =
          call.receiver()
              .flatMap(properties -> at.attribute(properties, SpringTypes.OWNER_ATTRIBUTE));
      factory.ifPresent(owner -> at.setAttribute(owner, call.method(), call.arguments().get(0)));
      changedElsewhere |=
          factory.isEmpty()
              || call.frame().entered().stream()
                  .noneMatch(method ->
                      method.declaration().returnType().simpleName().endsWith("ContainerFactory"));
    }
  }

  /** Returns whether code outside a factory's bean method may change the mode of any container. */
  boolean isChangedElsewhere() {
    return changedElsewhere;
  }

  /** Returns the mode, if it is known and the same in all profiles. */
  Optional<AckMode> ackMode(ListenerContainer container, Execution at) {
    Optional<Site> factory =
        at.state()
            .object(container.factory(), LibraryObject.class)
            .flatMap(LibraryObject::creation);
    Optional<AnnotationValue> annotated = container.annotation().member("ackMode");
    Optional<AbstractValue> coded = at.attribute(container.factory(), ACK_MODE);
    if (annotated.isPresent()) {
      return mode(annotated.get().text(), annotated.map(AnnotationValue::site));
    } else if (coded.isPresent()) {
      return mode(coded.get().text(), factory);
    }
    List<SpringProperty> properties = property(container, "spring.kafka.listener.ack-mode");
    if (properties.isEmpty()) {
      return container.complete() ? mode(Optional.of("BATCH"), factory) : Optional.empty();
    }
    return properties.stream().map(property -> property.value().text()).distinct().count() == 1
        ? mode(properties.get(0).value().text(), Optional.of(properties.get(0).site()))
        : Optional.empty();
  }

  private static Optional<AckMode> mode(Optional<String> text, Optional<Site> setting) {
    return text.map(name -> name.strip().toUpperCase(Locale.ROOT).replace('-', '_'))
        .filter(LibraryName.ACK_MODE_CONSTANT::matches)
        .map(name -> new AckMode(name, setting));
  }

  boolean mayOrderAcknowledgments(ListenerContainer container, Execution at) {
    return at.attribute(container.factory(), ASYNC_ACKS)
            .filter(value -> !value.isKnown(false))
            .isPresent()
        || property(container, "spring.kafka.listener.async-acks").stream()
            .anyMatch(property -> !property.value().text().equals(Optional.of("false")));
  }

  /**
   * Returns whether the listener needs an {@code Acknowledgment} from a container of which the
   * sources say nothing. Under Boot's defaults it could not process one record, so they are not in
   * force.
   */
  boolean isSetUpElsewhere(ListenerContainer container, Optional<AckMode> mode) {
    return container.configuredByBoot()
        && container.acknowledgment().filter(it -> it.annotations().isEmpty()).isPresent()
        && mode.filter(it -> it.setting().isEmpty()).isPresent()
        && (!configurations.springEnvironment().complete()
            || configurations.springEnvironment().views().stream()
                .allMatch(view ->
                    view.under("spring.kafka.listener").isEmpty()
                        && view.under("spring.kafka.consumer").isEmpty()));
  }

  /** Returns the values of a property in all profiles, if Boot applies them to the container. */
  List<SpringProperty> property(ListenerContainer container, String key) {
    return container.configuredByBoot()
        ? configurations.springEnvironment().views().stream()
            .filter(view -> applications.mayRun(container.method().owner(), view.profile()))
            .flatMap(view -> view.find(key).stream())
            .toList()
        : List.of();
  }
}
