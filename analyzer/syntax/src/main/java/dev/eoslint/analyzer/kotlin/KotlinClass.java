package dev.eoslint.analyzer.kotlin;

import dev.eoslint.analyzer.kotlin.ClassFolders.ClassFile;
import dev.eoslint.analyzer.library.ClassWords;
import dev.eoslint.analyzer.library.Decompilation;
import dev.eoslint.analyzer.library.kotlin.Translation;
import dev.eoslint.analyzer.source.Deferred;
import dev.eoslint.analyzer.source.LibraryFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * A compiled top-level class with its nested classes. It is translated when its text is first asked
 * for.
 */
final class KotlinClass {
  private final String name;
  private final String sourceFile;
  private final Deferred<Translation> translation;
  private final LibraryFile java;

  private KotlinClass(
      String name, Map<String, byte[]> files, ClassWords words, List<Path> context) {
    this.name = name;
    this.sourceFile = words.sourceFile().orElse("");
    this.translation = new Deferred<>(() -> translate(files, context));
    this.java =
        LibraryFile.compiled(
            context.get(0), words.text(), words.inherited(), () -> translation.get().java());
  }

  /**
   * Reads class files; nothing if they are damaged or not from Kotlin.
   *
   * @param context the folders with the classes that it can use
   */
  static Optional<KotlinClass> read(List<ClassFile> group, List<Path> context) {
    try {
      Map<String, byte[]> files = new LinkedHashMap<>();
      for (ClassFile file : group) {
        files.put(file.path(), file.read());
      }
      ClassWords words = ClassWords.of(files);
      return Optional.of(
              new KotlinClass(
                  group.get(0).path().replaceFirst("\\.class$", ""), files, words, context))
          .filter(any -> words.isKotlin());
    } catch (IOException damaged) {
      return Optional.empty();
    }
  }

  private Translation translate(Map<String, byte[]> files, List<Path> context) {
    try {
      return Decompilation.ofKotlin(new TreeMap<>(files), path -> ClassFolders.find(context, path));
    } catch (RuntimeException | StackOverflowError unknownShape) {

      return Translation.NONE;
    }
  }

  /** Returns its name with the folders of its package, as in {@code com/acme/Relay}. */
  String name() {
    return name;
  }

  String sourceFile() {
    return sourceFile;
  }

  LibraryFile java() {
    return java;
  }

  Translation translation() {
    return translation.get();
  }
}
