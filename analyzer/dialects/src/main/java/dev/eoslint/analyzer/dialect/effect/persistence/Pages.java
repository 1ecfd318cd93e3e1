package dev.eoslint.analyzer.dialect.effect.persistence;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.ThirdPartySemantics;
import dev.eoslint.analyzer.symbols.JavaType;
import java.util.Optional;
import java.util.Set;

/** Spring Data's pages, whose content is the entities that the query loaded. */
public final class Pages implements ThirdPartySemantics {
  private static final Set<String> TYPES =
      Set.of("org.springframework.data.domain.Page", "org.springframework.data.domain.Slice");

  @Override
  public boolean knowsType(String qualifiedName) {
    return TYPES.contains(qualifiedName);
  }

  @Override
  public Optional<AbstractValue> call(Invocation invocation) {
    return invocation
        .type()
        .filter(page -> knowsType(page.name()) && invocation.method().equals("getContent"))
        .map(page -> JavaType.library("java.util.List").withArguments(page.arguments()))
        .map(invocation::materialised);
  }
}
