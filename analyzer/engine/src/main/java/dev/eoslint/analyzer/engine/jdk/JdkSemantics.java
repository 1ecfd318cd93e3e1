package dev.eoslint.analyzer.engine.jdk;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.CompositeSemantics;
import dev.eoslint.analyzer.engine.spi.Failure;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
import dev.eoslint.analyzer.engine.state.HeapObject;
import dev.eoslint.analyzer.knowledge.DataTable;
import dev.eoslint.analyzer.knowledge.library.Exceptions;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.JavaType;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Combines all models of JDK classes in this package into one {@link LibrarySemantics}, and fixes
 * the order in which they are asked about a call.
 */
public final class JdkSemantics implements LibrarySemantics {

  /** The types of the JDK that code imports on demand and that analysis can meet. */
  private static final Set<String> TYPES =
      Set.copyOf(DataTable.lines(JdkSemantics.class, "jdk-types.txt"));

  private final CompositeSemantics parts;

  /**
   * Creates the semantics.
   *
   * @param environment what is known of the environment that the application runs in
   * @param resources the property files of the tree that code can load
   */
  public JdkSemantics(EnvironmentModel environment, ResourceFiles resources) {
    this.parts =
        new CompositeSemantics(
            List.of(
                new Assertions(),
                new Memoizers(),
                new OptionalQueryResults(),
                new TextSemantics(),
                new BlankTests(),
                new TextParts(),
                new NumberSemantics(),
                new CommonPartSemantics(),
                new EnvironmentSemantics(environment),
                new TemporaryFiles(),
                new FileHandles(),
                new PropertiesLoading(resources),
                new ExecutorSemantics(),
                new ThreadSemantics(),
                new LockSemantics(),
                new MapBuilders(),
                new MapSemantics(),
                new MapIterators(),
                new MapViews(),
                new ListedElements(),
                new MapEntries(),
                new QueryResultSemantics(),
                new QueueSemantics(),
                new ProjectStreams(),
                new CollectionSemantics(),
                new OptionalSemantics(),
                new ObjectSemantics(),
                new NonThrowingCalls()));
  }

  @Override
  public Optional<AbstractValue> call(Invocation invocation) {
    return parts.call(invocation);
  }

  @Override
  public Optional<List<Failure>> failures(Invocation invocation) {
    return parts.failures(invocation);
  }

  @Override
  public Optional<AbstractValue> constant(String typeName, String field, Site site) {
    return parts.constant(typeName, field, site);
  }

  @Override
  public Optional<HeapObject> symbolic(JavaType type) {
    return parts.symbolic(type);
  }

  @Override
  public Optional<String> superClassOf(String exception) {
    return Exceptions.superClassOf(exception);
  }

  @Override
  public boolean knowsType(String qualifiedName) {
    return TYPES.contains(qualifiedName) || parts.knowsType(qualifiedName);
  }
}
