package dev.eoslint.analyzer.dialect.effect.origin;

import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.query.ArgumentOrigins;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.ConstantTexts;
import dev.eoslint.analyzer.symbols.LocalSymbol;
import dev.eoslint.analyzer.symbols.TypedExpression;
import java.util.HashSet;
import java.util.Set;

/**
 * Recognizes the values that an entry point gets from its caller, such as the id in a request.
 * Where no record is consumed, the caller's retry brings them again, as a redelivery does a record.
 */
public record CallerValues(Frame frame) {

  /**
   * Returns whether the first argument of a call, its key, is made only of such values and
   * constants.
   */
  public boolean areKeyOf(Site call) {
    return areIn(call, /* last= */ false);
  }

  /** Returns the same for the last argument, which is the value of a header or of a setter. */
  public boolean areValueOf(Site call) {
    return areIn(call, /* last= */ true);
  }

  private boolean areIn(Site site, boolean last) {
    return new ArgumentOrigins(frame)
        .at(site)
        .flatMap(call -> call.arguments().reduce((earlier, later) -> last ? later : earlier))
        .filter(value -> isGiven(value, new HashSet<>()))
        .isPresent();
  }

  private boolean isGiven(TypedExpression code, Set<Site> seen) {
    Expression value = code.expression();
    if (value instanceof Expression.Literal) {
      return true;
    } else if (!seen.add(value.site())) {
      return false;
    } else if (value instanceof Expression.Binary text) {
      return isGiven(code.part(text.left()), seen) && isGiven(code.part(text.right()), seen);
    } else if (value instanceof Expression.Call getter && getter.arguments().isEmpty()) {
      return getter.scope().filter(scope -> isGiven(code.part(scope), seen)).isPresent();
    }
    return isParameterOfEntry(code)
        || ConstantTexts.of(value, code.in()).isPresent()
        || new ArgumentOrigins(frame)
            .of(code).stream().skip(1).limit(1).anyMatch(source -> isGiven(source, seen));
  }

  private boolean isParameterOfEntry(TypedExpression code) {
    return code.local()
        .flatMap(LocalSymbol::parameterOf)
        .filter(method -> frame.entered().indexOf(method) == 0)
        .isPresent();
  }
}
