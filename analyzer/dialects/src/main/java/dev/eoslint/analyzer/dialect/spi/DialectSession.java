package dev.eoslint.analyzer.dialect.spi;

import dev.eoslint.analyzer.engine.interpreter.Interpreter;
import dev.eoslint.analyzer.engine.spi.FrameworkModel;
import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
import dev.eoslint.analyzer.engine.spi.StatementScope;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.SourceFile;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** A dialect at work on one module. The hooks are called on one thread, in the order below. */
public interface DialectSession {
  /** Returns what the calls of the library do. */
  default List<LibrarySemantics> semantics() {
    return List.of();
  }

  /** Returns whether the framework starts code of a shared library's file in this application. */
  default boolean starts(SourceFile shared) {
    return false;
  }

  /** Returns what the framework does around the code: injection, proxies, life cycle. */
  default List<FrameworkModel> frameworks() {
    return List.of();
  }

  /** Returns the statements, by their sites, that can run in a scope of this dialect. */
  default Map<Site, StatementScope> statementScopes() {
    return Map.of();
  }

  /** Executes the methods that the framework calls with records. Main methods have run before. */
  default void runEntryPoints(Interpreter interpreter) {}

  /**
   * Executes code that no entry point has led to. All entry points have run before.
   *
   * @param own the files that this unit analyzes
   * @param claimed the methods in them that another unit has run
   */
  default void runUnreached(
      Interpreter interpreter, Predicate<SourceFile> own, Predicate<MethodSymbol> claimed) {}

  /**
   * Adds what needs all code to have run, such as the clients that only configuration describes.
   */
  default void finish() {}

  /**
   * Adds what needs all dialects to have finished, such as evidence on another dialect's client.
   */
  default void conclude() {}

  /** Returns a session that only models calls. */
  static DialectSession of(LibrarySemantics... semantics) {
    return new DialectSession() {
      @Override
      public List<LibrarySemantics> semantics() {
        return List.of(semantics);
      }
    };
  }
}
