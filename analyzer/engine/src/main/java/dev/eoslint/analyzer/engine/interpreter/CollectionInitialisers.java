package dev.eoslint.analyzer.engine.interpreter;

import dev.eoslint.analyzer.engine.state.ConfigMap;
import dev.eoslint.analyzer.engine.state.HeapObject;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.knowledge.library.LibraryMethod;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.Set;

/**
 * Decides whether an unqualified call in a double-brace initializer goes to the collection or to
 * the enclosing class. In {@code new HashMap<>() {{ put(KEY, id()); }}}, the model of the map
 * accepts any call, and would otherwise take {@code id()} for an unknown method of the map.
 */
final class CollectionInitialisers {
  private static final Set<String> LOOKUPS = Set.of("get", "getOrDefault", "getProperty");

  private CollectionInitialisers() {}

  /** Returns whether {@code method} may be one that {@code scope} inherits from a library. */
  static boolean mayInherit(EnclosingInstances.Enclosing scope, String method, State state) {
    boolean collection =
        state.object(scope.self(), ConfigMap.class).isPresent()
            || state.object(scope.self(), HeapObject.Sequence.class).isPresent();
    return !collection || isOfCollections(method) || !isVisibleAround(scope.type(), method);
  }

  private static boolean isOfCollections(String method) {
    return LibraryMethod.CHANGES.has(method)
        || LibraryMethod.WRITES_MAP.has(method)
        || LibraryName.MAP_READING_METHOD.matches(method)
        || LOOKUPS.contains(method);
  }

  private static boolean isVisibleAround(TypeSymbol type, String method) {
    return type.file().imports().stream()
            .anyMatch(each -> each.mayImportMember(method) && !each.onDemand())
        || type.ownersOf(method)
            .skip(1)
            .flatMap(TypeSymbol::allMethods)
            .anyMatch(each -> each.declaration().name().equals(method));
  }
}
