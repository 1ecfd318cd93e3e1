package dev.eoslint.analyzer.dialect.topic;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.model.Site;
import java.util.Optional;

/** What code says of topics, each group of classes in a class of its own. */
final class TopicSemantics implements LibrarySemantics {

  private final NewTopics created;
  private final TopicBuilders built;
  private final ConfigChanges changed;

  /** Creates semantics that tell {@code facts} what they see. */
  TopicSemantics(FactCollector facts) {
    TopicReports reports = new TopicReports(facts);
    this.created = new NewTopics(reports);
    this.built = new TopicBuilders(reports);
    this.changed = new ConfigChanges(reports);
  }

  @Override
  public boolean knowsType(String qualifiedName) {
    return TopicTypes.isKnown(qualifiedName);
  }

  @Override
  public Optional<AbstractValue> constant(String typeName, String field, Site site) {
    return TopicTypes.constant(typeName, field).map(text -> AbstractValue.known(text, site));
  }

  @Override
  public Optional<AbstractValue> call(Invocation invocation) {
    return created
        .call(invocation)
        .or(() -> built.call(invocation))
        .or(() -> changed.call(invocation));
  }
}
