package dev.eoslint.analyzer.dialect.effect.guard;

import dev.eoslint.analyzer.engine.query.CallStack;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.symbols.JavaProject;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.stream.Stream;

/** A lookup behind {@code @Cacheable} gives a redelivery the answer that the first delivery got. */
final class CachedLookups {

  private CachedLookups() {}

  /** Returns whether the cache keeps every answer of {@code lookup}, and nothing renews it. */
  static boolean isStale(Invocation lookup) {
    Stream<MethodSymbol> declared =
        lookup.type().flatMap(JavaType::symbol).stream()
            .flatMap(type -> type.methods(lookup.method(), lookup.arguments().size()).stream());
    Stream<MethodSymbol> around =
        lookup.frame().method().stream()
            .filter(CachedLookups::cachesAll)
            .filter(method -> !CallStack.isSelfInvocation(lookup.frame()));
    JavaProject project = lookup.frame().type().project();
    return Stream.concat(declared, around).anyMatch(CachedLookups::cachesAll)
        && project.mentions("EnableCaching")
        && !project.mentions("CacheEvict", "CachePut", "getCache");
  }

  private static boolean cachesAll(MethodSymbol method) {
    return method.declaration().annotations().stream()
        .anyMatch(annotation ->
            annotation.simpleName().equals("Cacheable")
                && annotation.member("unless").isEmpty()
                && annotation.member("condition").isEmpty());
  }
}
