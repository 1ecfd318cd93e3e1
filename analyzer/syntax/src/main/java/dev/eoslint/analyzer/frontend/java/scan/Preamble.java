package dev.eoslint.analyzer.frontend.java.scan;

import dev.eoslint.analyzer.ir.JavaFile;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The declaration of the package and the imports that a file begins with, as far as they are plain.
 *
 * @param packageName empty when the file does not begin with one
 * @param imports the imports in order, then the expanded module imports, which all others shadow
 * @param end the number of the first token behind them
 */
public record Preamble(String packageName, List<JavaFile.Import> imports, int end) {

  /** Copies the imports. */
  public Preamble {
    imports = List.copyOf(imports);
  }

  /** Returns this preamble with further imports. */
  public Preamble with(List<JavaFile.Import> more) {
    return new Preamble(packageName, Stream.concat(imports.stream(), more.stream()).toList(), end);
  }

  /** Reads up to the first token that is anything else, or broken. */
  public static Preamble of(Tokens tokens) {
    int end = lastOfName(tokens, 1) + 1;
    return tokens.is(0, "package") && end > 1 && tokens.kind(end) == ';'
        ? withImports(name(tokens, 1, end - 1), tokens, end + 1)
        : withImports("", tokens, 0);
  }

  private static Preamble withImports(String packageName, Tokens tokens, int start) {
    List<JavaFile.Import> imports = new ArrayList<>();
    List<JavaFile.Import> fromModules = new ArrayList<>();
    int next = start;
    while (tokens.is(next, "import")) {
      boolean isStatic = tokens.is(next + 1, "static");
      boolean isModule = tokens.is(next + 1, "module") && tokens.kind(next + 2) == Tokens.WORD;
      int first = next + (isStatic || isModule ? 2 : 1);
      int last = lastOfName(tokens, first);
      boolean onDemand = tokens.kind(last + 1) == '.' && tokens.kind(last + 2) == '*';
      int end = last + (onDemand ? 3 : 1);
      if (last < first || tokens.kind(end) != ';') {
        break;
      }
      String name = name(tokens, first, last);
      if (isModule) {
        fromModules.addAll(ModuleImports.of(name));
      } else {
        imports.add(new JavaFile.Import(name, isStatic, onDemand));
      }
      next = end + 1;
    }
    imports.addAll(fromModules);
    return new Preamble(packageName, imports, next);
  }

  /** Returns the last token of a qualified name; the one before {@code first} if there is none. */
  private static int lastOfName(Tokens tokens, int first) {
    if (tokens.kind(first) != Tokens.WORD) {
      return first - 1;
    }
    int last = first;
    while (tokens.kind(last + 1) == '.' && tokens.kind(last + 2) == Tokens.WORD) {
      last += 2;
    }
    return last;
  }

  private static String name(Tokens tokens, int first, int last) {
    StringBuilder name = new StringBuilder(tokens.text(first));
    for (int token = first + 2; token <= last; token += 2) {
      name.append('.').append(tokens.text(token));
    }
    return name.toString();
  }
}
