package dev.eoslint.analyzer.library;

import dev.eoslint.analyzer.knowledge.names.Words;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * The messages in a schema of Avro or Protocol Buffers. They tell the properties of a generated
 * class before any build has run.
 *
 * @param packages those that the file names
 * @param fields the names of the fields, by the simple name of their message
 */
public record MessageSchema(Set<String> packages, Map<String, Set<String>> fields) {
  private static final Pattern TOKEN =
      Pattern.compile("\"(?:[^\"\\\\]++|\\\\.)*+\"|[\\w.]++|[{}:;=,]");
  private static final Set<String> BEFORE_PACKAGE = Set.of("package", "java_package", "namespace");

  /** A pair of braces: a message, a field of one, or something else. */
  private static final class Block {
    private final Set<String> fields = new TreeSet<>();
    private String name = "";
    private String key = "";
  }

  /** Reads a text without comments. Of a malformed one, the messages that are complete count. */
  public static MessageSchema read(String text) {
    List<String> tokens = TOKEN.matcher(text).results().map(MatchResult::group).toList();
    MessageSchema schema = new MessageSchema(new TreeSet<>(), new TreeMap<>());
    Deque<Block> open = new ArrayDeque<>(List.of(new Block()));
    for (int index = 0; index < tokens.size(); index++) {
      String before = word(tokens, index - 1);
      if (BEFORE_PACKAGE.contains(before)) {
        schema.packages.add(
            word(tokens, Set.of(":", "=").contains(tokens.get(index)) ? index + 1 : index));
      }
      Block block = open.element();
      switch (tokens.get(index)) {
        case "{" -> {
          open.push(new Block());
          open.element().name =
              Set.of("message", "record").contains(word(tokens, index - 2)) ? before : "";
        }
        case "}" -> schema.close(open);
        case ":" -> {
          block.key = before;
          block.name = before.equals("name") ? word(tokens, index + 1) : block.name;
        }
        // Outside of JSON, a field ends with its name, or has a number or default after it.
        case "=", ";", "," ->
            Optional.of(before)
                .filter(name ->
                    block.key.isEmpty() && !name.isEmpty() && Character.isLetter(name.charAt(0)))
                .ifPresent(block.fields::add);
        default -> {
          // A word is taken at the symbol after it.
        }
      }
    }
    return schema;
  }

  private void close(Deque<Block> open) {
    if (open.size() == 1) {
      return;
    }
    Block block = open.pop();
    if (open.element().key.equals("fields")) {
      open.element().fields.add(block.name);
    } else if (block.name.isEmpty()) {
      // The alternatives of a oneof are fields of its message.
      open.element().fields.addAll(block.fields);
    } else if (!block.fields.isEmpty()) {
      int dot = block.name.lastIndexOf('.');
      packages.add(block.name.substring(0, Math.max(dot, 0)));
      fields
          .computeIfAbsent(block.name.substring(dot + 1), first -> new TreeSet<>())
          .addAll(block.fields);
    }
  }

  private static String word(List<String> tokens, int index) {
    return index < 0 || index >= tokens.size() ? "" : tokens.get(index).replace("\"", "");
  }

  /** Returns the outline of the class of a message. Its fields are spelled as in the schema. */
  public Optional<ClassOutline> outlineOf(String qualifiedName) {
    return Optional.ofNullable(fields.get(Words.afterLastDot(qualifiedName)))
        .filter(any -> packages.contains(ClassPath.packageOf(qualifiedName)))
        .map(names ->
            new ClassOutline(
                /* isInterface= */ false,
                List.of(),
                List.of(),
                names.stream()
                    .map(name ->
                        new ClassOutline.Member(
                            name,
                            ClassOutline.TypeUse.OBJECT,
                            List.of(),
                            /* variableArity= */ false,
                            List.of()))
                    .toList(),
                List.of()));
  }
}
