package dev.eoslint.analyzer.ir;

import java.util.AbstractList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The statements of a body, which is parsed when somebody looks at them. Thread-safe. */
public final class DeferredStatements extends AbstractList<Statement> {

  private final String text;
  private final Supplier<Optional<List<Statement>>> parser;
  private volatile @Nullable List<Statement> parsed;
  private volatile boolean unreadable;

  /**
   * Creates the list.
   *
   * @param text the body as it is written
   * @param parser parses it, and gives nothing if it cannot; it is asked at most once
   */
  public DeferredStatements(String text, Supplier<Optional<List<Statement>>> parser) {
    this.text = text;
    this.parser = parser;
  }

  boolean isUnreadable() {
    return statements().isEmpty() && unreadable;
  }

  boolean mayMention(String name) {
    return text.contains(name);
  }

  /** Returns what {@code change} makes of these statements, which is computed on first use too. */
  public DeferredStatements changedBy(UnaryOperator<List<Statement>> change) {
    return new DeferredStatements(
        text, () -> isUnreadable() ? Optional.empty() : Optional.of(change.apply(statements())));
  }

  @Override
  public Statement get(int index) {
    return statements().get(index);
  }

  @Override
  public int size() {
    return statements().size();
  }

  @Override
  public Iterator<Statement> iterator() {
    return statements().iterator();
  }

  private List<Statement> statements() {
    List<Statement> known = parsed;
    return known != null ? known : parse();
  }

  private synchronized List<Statement> parse() {
    if (parsed == null) {
      Optional<List<Statement>> result = parser.get();
      unreadable = result.isEmpty();
      parsed = result.orElse(List.of());
    }
    return parsed;
  }
}
