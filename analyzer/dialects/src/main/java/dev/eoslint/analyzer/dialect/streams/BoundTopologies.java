package dev.eoslint.analyzer.dialect.streams;

import dev.eoslint.analyzer.facts.ClientFact;
import dev.eoslint.analyzer.facts.FlowFact;
import dev.eoslint.analyzer.facts.StreamsFacts;
import java.util.List;

/** For frameworks that give a function its input streams and write its results themselves. */
public interface BoundTopologies {

  /** Says that the current execution builds {@code flow}, which {@code application} runs. */
  void bind(FlowFact flow, ClientFact application, List<StreamsFacts.Output> outputs);
}
