package dev.eoslint.analyzer.source;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * An entry of a jar as a file of a tree. A class has words that tell what it mentions before its
 * text is made.
 */
public final class LibraryFile {
  private final Path jar;
  private final Deferred<byte[]> text;
  private final Supplier<byte[]> words;
  private final Optional<Set<String>> inherited;
  private final Map<String, Revision> revisions = new ConcurrentHashMap<>(0);

  private final Bytecode bytecode;

  /**
   * What the class files tell of a file, whether or not its source is at hand.
   *
   * @param size in bytes, with the nested classes
   */
  public record Bytecode(long size, boolean mentionsKafka) {
    /** That of a file that is no class of a jar. */
    public static final Bytecode NONE = new Bytecode(0, false);
  }

  private LibraryFile(
      Path jar,
      Supplier<byte[]> text,
      Optional<byte[]> words,
      Optional<Set<String>> inherited,
      Bytecode bytecode) {
    this.bytecode = bytecode;
    this.inherited = inherited;
    this.jar = jar;
    this.text = new Deferred<>(text);
    this.words = () -> words.orElseGet(this.text);
  }

  /** Returns a file whose text is at hand. */
  public static LibraryFile of(Path jar, byte[] content) {
    return of(jar, content, Bytecode.NONE);
  }

  /** Returns the same for the source of a class that counts toward the budget of libraries. */
  public static LibraryFile of(Path jar, byte[] content, Bytecode bytecode) {
    return new LibraryFile(jar, () -> content, Optional.empty(), Optional.empty(), bytecode);
  }

  /**
   * Returns a Java file whose text is asked for at most once, with the simple names of the types
   * that it inherits from.
   */
  public static LibraryFile compiled(
      Path jar, String words, Set<String> inherited, Supplier<String> source) {
    return compiled(jar, words, inherited, Bytecode.NONE, source);
  }

  /** Returns the same for a class that counts toward the budget of libraries. */
  public static LibraryFile compiled(
      Path jar, String words, Set<String> inherited, Bytecode bytecode, Supplier<String> source) {
    return new LibraryFile(
        jar,
        () -> source.get().getBytes(StandardCharsets.UTF_8),
        Optional.of(words.getBytes(StandardCharsets.UTF_8)),
        Optional.of(inherited),
        bytecode);
  }

  Optional<Set<String>> inherited() {
    return inherited;
  }

  /** Returns what an earlier tree has made of this file, with its syntax tree. */
  Optional<Revision> revisionAt(String path) {
    return Optional.ofNullable(revisions.get(path)).filter(revision -> !revision.isFaulty());
  }

  void keep(Revision revision) {
    revisions.put(revision.file().path(), revision);
  }

  Path jar() {
    return jar;
  }

  byte[] text() {
    return text.get();
  }

  byte[] words() {
    return words.get();
  }

  Bytecode bytecode() {
    return bytecode;
  }
}
