package dev.eoslint.analyzer.engine.interpreter;

import dev.eoslint.analyzer.engine.dispatch.EvaluatedCall;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.state.ConfigMap;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.model.UnseenInput;
import dev.eoslint.analyzer.symbols.JavaType;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Starts tracking an unknown {@code Properties} or {@code Map} value as a configuration map when
 * code puts a Kafka-style key into it. After {@code props = library.defaults(); props.put("acks",
 * "all");}, that key is known although the rest of the map is not.
 */
record UnseenSettings(Interpreter interpreter) {
  private static final Pattern KEY = Pattern.compile("acks|retries|[a-z]++(?:\\.[a-z]++)++");

  /**
   * Returns the receiver of a call: a map from now on, if the call adds a setting to an unknown
   * value.
   */
  AbstractValue receiverOf(
      EvaluatedCall call, Expression variable, AbstractValue value, ExecutionContext at) {
    if (!putsSetting(call) || !(variable instanceof Expression.Name) || !mayHoldSettings(value)) {
      return value;
    }
    AbstractValue map =
        at.state()
            .reference(
                value
                    .lostAt()
                    .map(
                        site -> ConfigMap.unknown().lostAt(UnseenInput.at(site), ConfigMap.empty()))
                    .orElseGet(ConfigMap::unknown));
    new Assignments(interpreter).store(variable, map, at);
    return map;
  }

  private static boolean putsSetting(EvaluatedCall call) {
    return (call.name().equals("put") || call.name().equals("setProperty"))
        && call.arguments().size() == 2
        && call.arguments().get(0).text().filter(KEY.asMatchPredicate()).isPresent();
  }

  /** A map that derives from a record holds data, and has to keep its sources. */
  private static boolean mayHoldSettings(AbstractValue value) {
    if (!(value instanceof AbstractValue.Opaque opaque)) {
      return false;
    }
    String type = opaque.type().map(JavaType::name).orElse("var");
    return type.equals("java.util.Properties")
        || (opaque.sources().isEmpty()
            && Set.of("java.util.Map", "java.util.HashMap", "var").contains(type));
  }
}
