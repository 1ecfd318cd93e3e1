package dev.eoslint.analyzer.infra.deployment;

import dev.eoslint.analyzer.config.ShellCommand;
import dev.eoslint.analyzer.source.SourceText;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** Follows which variables a shell passes on to the programs that it starts. */
final class ShellExports {
  private static final Pattern SHEBANG = Pattern.compile("#!.* -[a-z]*a");

  private final Set<String> names = new HashSet<>();
  private boolean allExport;

  /** Whether the script computes the names to export, as it does from the keys of a file. */
  private boolean computed;

  ShellExports(SourceText script) {
    allExport = SHEBANG.matcher(script.content()).lookingAt();
  }

  void run(ShellCommand command) {
    List<String> words =
        command.words().stream().dropWhile(word -> word.matches("then|else|do|[({]")).toList();
    if (words.isEmpty()) {
      return;
    }
    if (words.get(0).matches("\\(?set")) {
      for (int index = 1; index < words.size(); index++) {
        if (words.get(index).matches("[-+][a-zA-Z]*a[a-zA-Z]*")) {
          allExport = words.get(index).startsWith("-");
        } else if (words.get(index).equals("allexport")) {
          allExport = words.get(index - 1).startsWith("-");
        }
      }
    } else if (words.get(0).equals("export")
        || (words.get(0).equals("declare") && words.contains("-x"))) {
      words.stream().skip(1).forEach(word -> add(word.split("=", 2)[0]));
      computed |= words.size() > 1 && words.get(1).matches("[$`].*");
    } else {
      // An assignment in front of a program is made for that program.
      words.stream()
          .filter(word -> word.contains("=") && (allExport || !command.program().isEmpty()))
          .forEach(word -> add(word.split("=", 2)[0]));
    }
  }

  void add(String name) {
    names.add(name);
  }

  boolean has(String name) {
    return computed || names.contains(name);
  }
}
