package dev.eoslint.analyzer.library.kotlin;

import static org.objectweb.asm.Opcodes.INVOKESTATIC;

import dev.eoslint.analyzer.knowledge.names.Folders;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/**
 * Replaces calls of Kotlin's libraries by the Java of {@code library-calls.txt}, which the analysis
 * knows. A call is marked in the class file, where its overload is known, and replaced in the
 * decompiled text, where its arguments are expressions.
 */
final class LibraryCalls {
  /** The class of the marked calls, each of which is named after its row. */
  static final String OWNER = "KotlinCall";

  private static final Pattern MARK = Pattern.compile(OWNER + "\\.row(\\d+)\\(");
  private static final Pattern ARGUMENT = Pattern.compile("\\$(\\d)(\\.\\.\\.|\\(\\))?");
  private static final Pattern CALLED = Pattern.compile("\\w+(?=(<>)?\\()");
  private static final Pattern ARRAY =
      Pattern.compile("(?s)(?:\\([\\w.\\[\\]]+\\))?new [\\w.]+(?:\\[0]|\\[]\\{(.*)})");
  private static final Pattern LAMBDA =
      Pattern.compile("(?s)(?:\\([\\w.<>, ?]+\\))?\\(([\\w$, ]*)\\) (->.*)");
  private static final Pattern PRIMARY = Pattern.compile("[\\w$.]+|\"[^\"]*\"");
  private static final Pattern LITERAL =
      Pattern.compile("\"(?:\\\\.|[^\"\\\\])*+\"|'(?:\\\\.|[^'\\\\])*+'");

  private final Map<String, Integer> rowsByCall = new HashMap<>();
  private final List<Row> rows = new ArrayList<>();

  private record Row(String function, String java) {}

  /** Reads rows of the form {@code Class.function(Types) Class.other = java}. */
  LibraryCalls(List<String> lines) {
    for (String line : lines) {
      String[] sides = line.split(" = ", 2);
      String java =
          sides[1]
              .replace("{{", "((java.util.function.Supplier<Object>) () -> {")
              .replace("}}", "}).get()");
      for (String call : sides[0].split(" +", -1)) {
        rowsByCall.put(call, rows.size());
        rows.add(new Row(call.replaceAll("^\\w+\\.|[(_].*", ""), java));
      }
    }
  }

  void mark(MethodNode method) {
    for (MethodInsnNode call : Code.calls(method)) {
      String function = Folders.name(call.owner) + "." + call.name.replaceFirst("[-$].*", "");
      Type[] parameters = Type.getArgumentTypes(call.desc);
      String types =
          Stream.of(parameters)
              .map(type -> type.getClassName().replaceFirst(".*\\.", ""))
              .collect(Collectors.joining(",", "(", ")"));
      Integer row = rowsByCall.getOrDefault(function + types, rowsByCall.get(function));
      if (row != null && call.owner.matches("kotlinx?/.*|org/springframework/.*Kt")) {
        if (call.getOpcode() != INVOKESTATIC) {
          call.desc = "(L" + call.owner + ";" + call.desc.substring(1);
        }
        // With parameters of type Object, the decompiler casts no argument.
        call.desc =
            call.desc
                    .substring(0, call.desc.indexOf(')'))
                    .replaceAll("\\[*L[^;]+;", "Ljava/lang/Object;")
                + call.desc.substring(call.desc.indexOf(')'));
        call.setOpcode(INVOKESTATIC);
        call.owner = OWNER;
        call.name = "row" + row;
        call.itf = false;
      }
    }
  }

  /**
   * Returns the methods that the Java of a marked call calls, each with the name of the Kotlin
   * function.
   */
  Map<String, String> wordsOf(String mark) {
    Row row = rows.get(Integer.parseInt(mark.substring("row".length())));
    Map<String, String> words = new TreeMap<>(Map.of("", ""));
    CALLED.matcher(row.java()).results().forEach(name -> words.put(name.group(), row.function()));
    return words;
  }

  /** Replaces the marked calls, inner ones first. Each line keeps its number. */
  String expand(String marked) {
    StringBuilder text = new StringBuilder(marked);
    List<MatchResult> marks = new ArrayList<>(MARK.matcher(blanked(marked)).results().toList());
    Collections.reverse(marks);
    for (MatchResult mark : marks) {
      List<String> arguments = argumentsAt(text, mark.end());
      int end = mark.end() + String.join(",", arguments).length() + 1;
      String java = fill(rows.get(Integer.parseInt(mark.group(1))).java(), arguments);
      long lost = text.substring(mark.start(), end).lines().count() - java.lines().count();
      text.replace(mark.start(), end, java + "\n".repeat((int) Math.max(0, lost)));
    }
    return text.toString();
  }

  private static String blanked(String java) {
    return LITERAL.matcher(java).replaceAll(literal -> "_".repeat(literal.group().length()));
  }

  private static List<String> argumentsAt(StringBuilder text, int start) {
    List<String> arguments = new ArrayList<>();
    Matcher literal = LITERAL.matcher(text);
    int from = start;
    for (int index = start, depth = 0; depth >= 0; index++) {
      char character = text.charAt(index);
      // The decompiler puts spaces around operators, and none around the brackets of type
      // arguments.
      boolean opensTypes =
          character == '<' && Character.isJavaIdentifierPart(text.charAt(index - 1));
      boolean closesTypes =
          character == '>' && text.charAt(index - 1) != '-' && !isOperator(text, index);
      if ((character == '"' || character == '\'')
          && literal.region(index, text.length()).lookingAt()) {
        index = literal.end() - 1;
      } else if ("([{".indexOf(character) >= 0 || opensTypes) {
        depth++;
      } else if (")]}".indexOf(character) >= 0 || closesTypes) {
        depth--;
      }
      if (depth < 0 || (depth == 0 && character == ',')) {
        arguments.add(text.substring(from, index));
        from = index + 1;
      }
    }
    return arguments;
  }

  private static boolean isOperator(StringBuilder text, int index) {
    int first = index;
    while (text.charAt(first - 1) == '>') {
      first--;
    }
    return Character.isWhitespace(text.charAt(first - 1));
  }

  private static String fill(String template, List<String> arguments) {
    return ARGUMENT
        .matcher(template)
        .replaceAll(place -> {
          int number = Integer.parseInt(place.group(1));
          String argument = arguments.get(number - 1).strip();
          boolean standsAlone =
              place.end() < template.length() && ",);".indexOf(template.charAt(place.end())) >= 0;
          String java =
              place.group(2) != null
                  ? converted(argument, place.group(2))
                  : standsAlone ? argument : enclosed(argument);
          return Matcher.quoteReplacement(breaksBefore(number, template, arguments) + java);
        });
  }

  /** Returns the line breaks that go with the unused arguments before one, such as a context. */
  private static String breaksBefore(int number, String template, List<String> arguments) {
    String own = arguments.get(number - 1);
    StringBuilder skipped =
        new StringBuilder(own.substring(0, own.length() - own.stripLeading().length()));
    for (int earlier = number - 1; earlier > 0 && !template.contains("$" + earlier); earlier--) {
      skipped.append(arguments.get(earlier - 1));
    }
    return skipped.toString().replaceAll("[^\n]", "");
  }

  private static String enclosed(String expression) {
    return PRIMARY.matcher(expression).matches() ? expression : "(" + expression + ")";
  }

  /** Makes variable arguments of an array, or a {@code Supplier} of a block. */
  private static String converted(String argument, String suffix) {
    if (suffix.equals("...")) {
      Matcher array = ARRAY.matcher(argument);
      return array.matches() ? Objects.requireNonNullElse(array.group(1), "") : argument;
    }
    Matcher lambda = LAMBDA.matcher(argument);
    if (!lambda.matches()) {
      return "() -> " + enclosed(argument) + ".invoke(null, null)";
    }
    // The parameters are the scope and the continuation.
    String parameters = lambda.group(1).replace("$", "\\$").replace(", ", "|");
    return "() "
        + (parameters.isEmpty()
            ? lambda.group(2)
            : lambda.group(2).replaceAll("(?<![\\w$.])(?:" + parameters + ")(?![\\w$(])", "null"));
  }
}
