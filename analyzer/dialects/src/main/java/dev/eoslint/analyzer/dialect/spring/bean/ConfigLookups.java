package dev.eoslint.analyzer.dialect.spring.bean;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.ThirdPartySemantics;
import dev.eoslint.analyzer.environment.Configurations;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.symbols.JavaType;
import java.util.Optional;
import java.util.Set;

/**
 * Properties that code reads through MicroProfile Config.
 *
 * <p>Source: {@code Config} and {@code ConfigProvider} of MicroProfile Config.
 */
public record ConfigLookups(Configurations configurations) implements ThirdPartySemantics {

  private static final String CONFIG = "org.eclipse.microprofile.config.Config";
  private static final Set<String> READS = Set.of("getValue", "getOptionalValue");

  @Override
  public Optional<AbstractValue> call(Invocation call) {
    if (call.calls(CONFIG + "Provider", "getConfig")) {
      return Optional.of(AbstractValue.ofType(JavaType.library(CONFIG)));
    }
    return call.isOn(CONFIG) && READS.contains(call.method())
        ? call.argument(0)
            .flatMap(AbstractValue::text)
            .map(name -> resolve("${" + name + "}", call.site()))
        : Optional.empty();
  }

  /** Returns the value of a text with expressions in the profiles that can be deployed. */
  AbstractValue resolve(String text, Site site) {
    return AbstractValue.of(
        Value.oneOf(
            configurations.microProfileConfig().profiles().stream()
                .map(profile -> profile.resolve(text, site))
                .toList()));
  }
}
