package dev.eoslint.analyzer.dialect.spring.factory;

import dev.eoslint.analyzer.dialect.inject.Execution;
import dev.eoslint.analyzer.dialect.spring.bean.SpringTypes;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
import dev.eoslint.analyzer.facts.ClientFact;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.facts.ScopeFact;
import dev.eoslint.analyzer.kafka.ClientRole;
import dev.eoslint.analyzer.model.ClientConfig;
import dev.eoslint.analyzer.model.Framework;
import dev.eoslint.analyzer.model.Setting;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.TransactionScope;
import dev.eoslint.analyzer.model.TransactionalIdentity;
import dev.eoslint.analyzer.model.Value;
import java.util.List;
import java.util.Optional;

/** Watches the calls that set a transaction id prefix or its use, and the sends that use one. */
public record PrefixSemantics(ProducerFactories factories, FactCollector facts)
    implements LibrarySemantics {

  /** Attribute of a template: present if it overrides the prefix of its factory. */
  static final String OWN_PREFIX = "own prefix";

  private static final String SETTER = "setTransactionIdPrefix";

  @Override
  public Optional<AbstractValue> call(Invocation call) {
    return call.method().equals("getProducerFactory")
        ? Execution.of(call).attribute(receiver(call), SpringTypes.FACTORY_ATTRIBUTE)
        : Optional.empty();
  }

  @Override
  public Optional<AbstractValue> constant(String typeName, String field, Site site) {
    return typeName.startsWith(SpringTypes.KAFKA) && typeName.endsWith(".EOSMode")
        ? Optional.of(AbstractValue.known(field, site))
        : Optional.empty();
  }

  @Override
  public void observe(Invocation call) {
    switch (call.method()) {
      case SETTER -> {
        // With null, a template or a manager keeps the prefix of its factory.
        if (!(call.argumentOrOpaque(0) instanceof AbstractValue.Null)) {
          setPrefix(call);
        }
      }
      case "setProducerPerConsumerPartition" ->
          usage(call)
              .ifPresent(usage ->
                  usage.setProducerPerPartition(
                      call.argument(0).filter(flag -> flag.isKnown(true)).isPresent()));
      case ContainerModes.EOS_MODE, ContainerModes.SUB_BATCHES -> setMode(call);
      case "send", "sendDefault", "executeInTransaction" -> {
        if (SpringTypes.isTemplate(call.typeName())) {
          use(call);
        }
      }
      default -> {}
    }
  }

  private void setMode(Invocation setter) {
    setter
        .receiverAttribute(SpringTypes.OWNER_ATTRIBUTE)
        .ifPresent(factory -> {
          Execution.of(setter).setAttribute(factory, setter.method(), setter.argumentOrOpaque(0));
          factories.addAttributedMode(setter.site());
        });
  }

  private void setPrefix(Invocation setter) {
    TransactionalIdentity prefix = prefix(setter);
    Optional<ClientFact> factory = factories.of(receiver(setter), Execution.of(setter));
    if (SpringTypes.isTemplate(setter.typeName())) {
      Execution.of(setter)
          .setAttribute(receiver(setter), OWN_PREFIX, AbstractValue.of(prefix.value()));
      usage(setter)
          .ifPresentOrElse(
              usage -> usage.addTemplatePrefix(prefix), () -> addUnknownProducer(prefix, setter));
    } else if (setter.isOn(SpringTypes.MANAGER)) {
      usage(setter)
          .ifPresentOrElse(
              usage -> usage.addManagerPrefix(prefix), () -> addUnknownProducer(prefix, setter));
    } else if (factory.isPresent()) {
      Setting id =
          new Setting(
              ProducerFactories.TRANSACTIONAL_ID,
              prefix.value(),
              prefix.site(),
              SETTER,
              !setter.frame().conditions().isEmpty() || setter.frame().isPerhapsRun());
      factories.usage(factory.get()).setPrefix(factory.get(), id, setter.frame());
    } else {
      factories.addUnattributedPrefix();
    }
  }

  private void addUnknownProducer(TransactionalIdentity prefix, Invocation setter) {
    ClientFact producer =
        new ClientFact(
            setter.site(),
            Framework.SPRING_KAFKA,
            setter.frame().path(),
            Optional.empty(),
            List.of(ClientConfig.unknown(ClientRole.PRODUCER)));
    producer.addIdentity(prefix);
    facts.addProducer(producer);
  }

  private void use(Invocation call) {
    TransactionScope.Kind kind =
        call.frame().scopes().stream()
            .filter(ScopeFact.class::isInstance)
            .map(scope -> ((ScopeFact) scope).kind())
            .reduce((outer, inner) -> inner)
            .filter(enclosing -> call.method().startsWith("send"))
            .orElse(TransactionScope.Kind.EXECUTE_IN_TRANSACTION);
    boolean byTemplate = kind == TransactionScope.Kind.EXECUTE_IN_TRANSACTION;
    if (kind == TransactionScope.Kind.LISTENER_CONTAINER
        || (byTemplate && Execution.of(call).attribute(receiver(call), OWN_PREFIX).isPresent())) {
      return;
    }
    usage(call)
        .ifPresentOrElse(
            usage ->
                usage.add(
                    byTemplate
                        ? ProducerFactoryUsage.Initiator.TEMPLATE
                        : ProducerFactoryUsage.Initiator.MANAGER),
            factories::addUnattributedSend);
  }

  private Optional<ProducerFactoryUsage> usage(Invocation call) {
    return factories.of(receiver(call), Execution.of(call)).map(factories::usage);
  }

  private static AbstractValue receiver(Invocation call) {
    return call.receiver().orElseGet(AbstractValue::opaque);
  }

  /** A value from another file is reported there. Its last origin is the setter. */
  static TransactionalIdentity prefix(Invocation setter) {
    Value value = setter.argumentOrOpaque(0).asValue();
    Optional<String> home =
        value.innermostOrigin().map(Site::file).filter(file -> !file.equals(setter.site().file()));
    Site site =
        value.origins().stream()
            .filter(origin -> home.filter(origin.file()::equals).isPresent())
            .reduce((first, second) -> second)
            .orElse(setter.site());
    return new TransactionalIdentity(value.seenAt(setter.site()), site, true);
  }
}
