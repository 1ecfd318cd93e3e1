package dev.eoslint.analyzer.dialect.spring.bean;

import dev.eoslint.analyzer.dialect.inject.ConstantNames;
import dev.eoslint.analyzer.dialect.inject.Execution;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.facts.ClientFact;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.kafka.ClientRole;
import dev.eoslint.analyzer.knowledge.names.Guess;
import dev.eoslint.analyzer.model.ClientConfig;
import dev.eoslint.analyzer.model.Framework;
import dev.eoslint.analyzer.model.UnreadInput;
import dev.eoslint.analyzer.symbols.JavaType;
import java.util.List;
import java.util.Map;

/** The templates and producer factories that a bean method gets from code that is not seen. */
record UnseenProducers(FactCollector facts) {

  private static final JavaType FACTORY = JavaType.library(SpringTypes.DEFAULT_PRODUCER_FACTORY);

  /**
   * Takes a bean for transactional if its method passes a transactional id on. Its producer does
   * not join the model, so no rule on ids, settings or readers rests on this assumption.
   */
  AbstractValue complete(SpringBeans.Bean bean, AbstractValue made, Execution at) {
    String type = bean.type().name();
    boolean template = SpringTypes.isTemplate(type);
    AbstractValue held = at.attribute(made, SpringTypes.FACTORY_ATTRIBUTE).orElse(made);
    if (!(template || SpringTypes.declaredAs(SpringTypes.PRODUCER_FACTORY).contains(type))
        || held.references().stream().anyMatch(id -> facts.client(id).isPresent())
        || bean.method().find(Expression.Call.class).noneMatch(UnseenProducers::passesId)) {
      return made;
    }
    List<ClientConfig> unknown = List.of(ClientConfig.unknown(ClientRole.PRODUCER));
    ClientFact producer = new ClientFact(bean.site(), Framework.SPRING_KAFKA, unknown);
    producer.assumeIdentity();
    new UnreadSetup(bean.method().owner().project())
        .of(held, UnreadInput.Kind.PRODUCER_SETUP, bean.site())
        .ifPresent(facts::see);
    var factory = at.state().reference(SpringTypes.provided(FACTORY, Map.of()));
    facts.attach(factory.id(), producer);
    if (!held.equals(made)) {
      at.setAttribute(made, SpringTypes.FACTORY_ATTRIBUTE, factory);
      return made;
    }
    var parts = Map.<String, AbstractValue>of(SpringTypes.FACTORY_ATTRIBUTE, factory);
    return template ? at.state().reference(SpringTypes.provided(bean.type(), parts)) : factory;
  }

  /** The id is a variable or a getter's result, or it is given to a builder or a setter. */
  private static boolean passesId(Expression.Call call) {
    return call.arguments().stream()
        .map(it -> it instanceof Expression.Call getter ? getter.name() : ConstantNames.of(it))
        .anyMatch(name ->
            !name.equals("null")
                && (Guess.TRANSACTIONAL_ID.matches(name)
                    || Guess.TRANSACTIONAL_ID.matches(call.name())));
  }
}
