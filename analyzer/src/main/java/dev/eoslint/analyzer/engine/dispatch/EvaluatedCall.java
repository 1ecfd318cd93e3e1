package dev.eoslint.analyzer.engine.dispatch;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.model.Site;
import java.util.List;

/**
 * A call whose arguments are evaluated.
 *
 * @param name the name of the method
 * @param arguments what is passed to it
 * @param site where the call stands
 */
public record EvaluatedCall(String name, List<AbstractValue> arguments, Site site) {

  public EvaluatedCall {
    arguments = List.copyOf(arguments);
  }
}
