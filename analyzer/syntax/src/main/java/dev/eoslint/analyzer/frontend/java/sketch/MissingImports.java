package dev.eoslint.analyzer.frontend.java.sketch;

import dev.eoslint.analyzer.frontend.java.scan.Preamble;
import dev.eoslint.analyzer.frontend.java.scan.Tokens;
import dev.eoslint.analyzer.ir.JavaFile;
import dev.eoslint.analyzer.source.Deferred;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** Finds the imports that a file lacks for the well-known names that it uses. */
public final class MissingImports {
  private static final int MAX_TYPE_ARGUMENT_TOKENS = 100;

  private MissingImports() {}

  /** Returns those imports, whatever other files declare. Code that compiles has next to none. */
  public static List<JavaFile.Import> in(Tokens tokens, Preamble preamble) {
    if (preamble.imports().stream().anyMatch(MissingImports::mayImportAnyType)) {
      return List.of();
    }
    List<JavaFile.Import> missing = new ArrayList<>();
    unimported(WellKnownNames.TYPES, tokens, preamble)
        .forEach(name -> missing.add(new JavaFile.Import(name, false, false)));
    if (!missing.isEmpty()
        && preamble.imports().stream().noneMatch(each -> each.isStatic() && each.onDemand())) {
      unimported(WellKnownNames.MEMBERS, tokens, preamble)
          .forEach(name -> missing.add(new JavaFile.Import(name, true, false)));
    }
    return List.copyOf(missing);
  }

  /** After {@code import com.rabbitmq.client.*}, a {@code Connection} need not be JDBC's. */
  private static boolean mayImportAnyType(JavaFile.Import declared) {
    return declared.onDemand()
        && !declared.isStatic()
        && !WellKnownNames.TYPES.hasOwner(declared.name());
  }

  private static List<String> unimported(WellKnownNames table, Tokens tokens, Preamble preamble) {
    Set<String> settled = new HashSet<>();
    preamble.imports().stream()
        .filter(each -> !each.onDemand())
        .forEach(each -> settled.add(each.simpleName()));
    Deferred<Set<String>> words = new Deferred<>(() -> WellKnownNames.wordsIn(tokens));
    Map<String, String> found = new TreeMap<>();
    for (int token = preamble.end(); token < tokens.count(); token++) {
      if (!tokens.isWord(token) || tokens.kind(token - 1) == '.') {
        continue;
      }
      String name = tokens.text(token);
      if (!table.has(name) || settled.contains(name)) {
        continue;
      }
      if (isDeclaration(tokens, token)
          || preamble.imports().stream()
              .anyMatch(each -> each.onDemand() && table.isIn(each.name(), name))) {
        settled.add(name);
        found.remove(name);
      } else if (!found.containsKey(name)) {
        table
            .ownerOf(name, form(tokens, token), words.get())
            .ifPresent(owner -> found.put(name, owner + "." + name));
      }
    }
    return List.copyOf(found.values());
  }

  /** A local class counts, and so does a constant such as {@code URL}. */
  private static boolean isDeclaration(Tokens tokens, int name) {
    return tokens.kind(name + 1) == '=' || tokens.declaresType(name - 1);
  }

  private static String form(Tokens tokens, int name) {
    if (tokens.kind(name - 1) == '@') {
      return "@" + tokens.text(name);
    }
    if (tokens.kind(name + 1) != '<') {
      return tokens.text(name);
    }
    StringBuilder form = new StringBuilder(tokens.text(name)).append('<');
    int depth = 1;
    for (int token = name + 2; depth > 0 && token < name + MAX_TYPE_ARGUMENT_TOKENS; token++) {
      switch (tokens.kind(token)) {
        case '<' -> depth++;
        case '>' -> depth--;
        case ',' -> form.append(depth == 1 ? "," : "");
        default -> {}
      }
    }
    return form.append('>').toString();
  }
}
