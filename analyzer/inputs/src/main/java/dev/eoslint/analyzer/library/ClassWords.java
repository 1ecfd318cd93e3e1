package dev.eoslint.analyzer.library;

import dev.eoslint.analyzer.knowledge.names.Words;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.Opcodes;

/**
 * The names and strings in the class files of one top-level class. They tell what its source
 * mentions, so that it is decompiled only if the analysis gets there.
 *
 * @param text the names with dots, one on each line
 * @param packages the packages of the types that it refers to
 * @param inherited the simple names of what it and its nested classes extend or implement
 * @param sourceFile the name of the file that it was compiled from, if the class file tells
 */
public record ClassWords(
    String text, Set<String> packages, Set<String> inherited, Optional<String> sourceFile) {
  private static final int UTF8 = 1;

  private static final Pattern TYPE_IN_DESCRIPTOR = Pattern.compile("L(?=[a-z]\\w*+/)");
  private static final Pattern PACKAGE = Pattern.compile("(?<![\\w/])(?:[a-z]\\w*+/)++(?=[A-Z])");

  /** Reads class files, given by their paths with the top-level class first. */
  public static ClassWords of(Map<String, byte[]> files) throws IOException {
    StringBuilder words = new StringBuilder();
    Set<String> inherited = new HashSet<>();
    SourceName source = new SourceName();
    for (Map.Entry<String, byte[]> entry : files.entrySet()) {
      byte[] bytes = entry.getValue();
      try {
        ClassReader reader = new ClassReader(bytes);
        appendConstants(reader, bytes, words);
        superTypesOf(reader).forEach(type -> inherited.add(Words.afterLastDot(type)));
        reader.accept(source, ClassReader.SKIP_CODE);
      } catch (IllegalArgumentException | IndexOutOfBoundsException malformed) {
        throw new IOException("No class file: " + entry.getKey(), malformed);
      }
    }
    String names = TYPE_IN_DESCRIPTOR.matcher(words).replaceAll(" ");
    return new ClassWords(
        dotted(names),
        PACKAGE
            .matcher(names)
            .results()
            .map(folder -> Jar.packageOf(folder.group()))
            .collect(Collectors.toCollection(TreeSet::new)),
        inherited,
        source.name);
  }

  /** Returns whether Kotlin's compiler has made the class. */
  public boolean isKotlin() {
    return text.contains(" kotlin.Metadata;");
  }

  private static Stream<String> superTypesOf(ClassReader type) {
    return Stream.concat(Stream.ofNullable(type.getSuperName()), Stream.of(type.getInterfaces()))
        .map(ClassWords::dotted);
  }

  private static String dotted(String names) {
    return names.replace('/', '.').replace('$', '.');
  }

  private static void appendConstants(ClassReader reader, byte[] bytes, StringBuilder words) {
    for (int index = 1; index < reader.getItemCount(); index++) {
      // The slot after a long or a double has no item.
      int start = reader.getItem(index);
      if (start > 0 && reader.readByte(start - 1) == UTF8) {
        words
            .append(
                new String(
                    bytes, start + 2, reader.readUnsignedShort(start), StandardCharsets.UTF_8))
            .append('\n');
      }
    }
  }

  private static final class SourceName extends ClassVisitor {
    private Optional<String> name = Optional.empty();

    SourceName() {
      super(Opcodes.ASM9);
    }

    @Override
    public void visitSource(@Nullable String source, @Nullable String debug) {
      // A nested class that was inlined has the name of the file that it came from.
      name = name.or(() -> Optional.ofNullable(source));
    }
  }
}
