package dev.eoslint.analyzer.engine.entry;

import dev.eoslint.analyzer.source.SourceFile;
import dev.eoslint.analyzer.symbols.JavaProject;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The keywords, such as {@code KafkaProducer}, that mark a file or method as relevant to Kafka. The
 * search for entry points uses them to skip all other code.
 *
 * @param ofFiles simple names of the types and methods with which a file drives a client
 * @param ofMethods further names and texts that make a method of such a file, or of one that uses
 *     it, count
 */
public record RelevanceFilter(List<String> ofFiles, List<String> ofMethods) {

  /** Copies the words. */
  public RelevanceFilter {
    ofFiles = List.copyOf(ofFiles);
    ofMethods = List.copyOf(ofMethods);
  }

  /** Returns the files that can matter and have one of the words in their code, in path order. */
  List<SourceFile> filesOf(JavaProject project) {
    Set<String> words = Set.copyOf(ofFiles);
    return project.mattering().stream()
        // A database library has a beginTransaction() too, and its callers would all be decompiled.
        .filter(file -> !file.isInLibrary() || project.sources().bytecodeOf(file).mentionsKafka())
        .filter(file -> project.frontend().usesOneOf(file, words))
        .toList();
  }

  /** Returns whether one of the words is among {@code names}, which the code of a type holds. */
  boolean areAmong(Set<String> names, TypeSymbol in) {
    return !Collections.disjoint(names, ofMethods)
        || ofFiles.stream().anyMatch(word -> names.contains(word) && !isNamesake(word, in));
  }

  /** Returns whether one of the words is a super type or an annotation of {@code type}. */
  boolean describe(TypeSymbol type) {
    Set<String> names = new HashSet<>();
    type.lineage()
        .forEach(each -> each.superTypes().forEach(above -> names.add(above.simpleName())));
    type.declaration().annotations().forEach(annotation -> names.add(annotation.simpleName()));
    return areAmong(names, type);
  }

  /** Returns whether one of the words is the name of {@code type}. */
  boolean name(JavaType type) {
    return !isOfJdk(type.name()) && ofFiles.contains(type.simpleName());
  }

  /** The JDK has a {@code Consumer} too, and so have many projects. */
  private static boolean isNamesake(String word, TypeSymbol in) {
    return in.resolveName(word)
        .filter(type -> isOfJdk(type.name()) || type.symbol().isPresent())
        .isPresent();
  }

  private static boolean isOfJdk(String qualifiedName) {
    return qualifiedName.startsWith("java.");
  }

  /**
   * Returns a test for the files whose code has one of the types or annotations of {@link
   * #ofMethods}.
   */
  Predicate<SourceFile> hinted(JavaProject project) {
    List<String> types =
        ofMethods.stream().filter(word -> Character.isUpperCase(word.charAt(0))).toList();
    Set<String> words = Set.copyOf(types);
    return project
        .sources()
        .perhapsContaining(types)
        .and(file -> project.frontend().usesOneOf(file, words));
  }

  /** Returns this filter for files without clients, where a hint alone says nothing. */
  RelevanceFilter withoutHints() {
    return new RelevanceFilter(ofFiles, List.of());
  }

  /** Returns whether a method or its class has one of the words. */
  boolean marks(MethodSymbol method) {
    return describe(method.owner()) || areAmong(Mentions.in(method).words(), method.owner());
  }
}
