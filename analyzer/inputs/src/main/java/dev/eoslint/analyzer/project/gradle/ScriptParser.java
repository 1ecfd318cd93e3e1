package dev.eoslint.analyzer.project.gradle;

import dev.eoslint.analyzer.project.model.BuildFileException;
import dev.eoslint.analyzer.project.model.BuildSources;
import java.util.ArrayList;
import java.util.List;

/** Splits a Groovy or Kotlin script into statements and blocks. Expressions stay text. */
final class ScriptParser {
  private final String script;
  private int position;

  private ScriptParser(String script) {
    this.script = script;
  }

  /** Returns the script as one block, or throws {@link BuildFileException}. */
  static Statement parse(String script) {
    return new Statement(
        "", new ScriptParser(script.replace("\r\n", "\n").replace('\r', '\n')).block(0));
  }

  private List<Statement> block(int depth) {
    checkDepth(depth);
    int start = position;
    List<Statement> statements = new ArrayList<>();
    while (position < script.length()) {
      String text = statement();
      char end = position < script.length() ? script.charAt(position++) : '\n';
      if (end == '{') {
        boolean braceOnOwnLine =
            text.isEmpty()
                && !statements.isEmpty()
                && statements.get(statements.size() - 1).body().isEmpty();
        String head = braceOnOwnLine ? statements.remove(statements.size() - 1).text() : text;
        statements.add(new Statement(head, block(depth + 1)));
      } else if (!text.isEmpty()) {
        statements.add(new Statement(text, List.of()));
      }
      if (end == '}' && depth > 0) {
        return statements;
      }
    }
    if (depth > 0) {
      throw problem("a block is not closed", start);
    }
    return statements;
  }

  private String statement() {
    StringBuilder text = new StringBuilder();
    int start = position;
    int brackets = 0;
    char last = ' ';
    while (position < script.length()) {
      char next = script.charAt(position);
      if (next == '/' && skipComment()) {
        continue;
      }
      if (brackets == 0 && endsStatement(next, last)) {
        break;
      }
      if (next == '"' || next == '\'' || (next == '/' && "~(=,".indexOf(last) >= 0)) {
        int end = endOfString(script, position);
        text.append(script, position, end);
        position = end;
        last = next;
        continue;
      }
      if (next == '(' || next == '[') {
        checkDepth(++brackets);
      } else if ((next == ')' || next == ']') && brackets > 0) {
        brackets--;
      }
      if (!Character.isWhitespace(next)) {
        text.append(next);
        last = next;
      } else if (!text.isEmpty() && text.charAt(text.length() - 1) != ' ') {
        text.append(' ');
      }
      position++;
    }
    if (brackets > 0) {
      throw problem("a bracket is not closed", start);
    }
    return text.toString().strip();
  }

  private static boolean endsStatement(char next, char last) {
    return next == '{' || next == '}' || next == ';' || (next == '\n' && ",+=\\".indexOf(last) < 0);
  }

  private boolean skipComment() {
    boolean line = script.startsWith("//", position);
    if (!line && !script.startsWith("/*", position)) {
      return false;
    }
    int end = script.indexOf(line ? "\n" : "*/", position + 2);
    position = end < 0 ? script.length() : end + (line ? 0 : 2);
    return true;
  }

  /** Returns the index after the string at {@code start}. An unclosed string ends with its line. */
  static int endOfString(String text, int start) {
    char quote = text.charAt(start);
    String triple = String.valueOf(quote).repeat(3);
    if (text.startsWith(triple, start)) {
      int end = text.indexOf(triple, start + 3);
      while (end >= 0 && text.startsWith(triple, end + 1)) {
        end++;
      }
      return end < 0 ? text.length() : end + 3;
    }
    int interpolations = 0;
    int index = start + 1;
    while (index < text.length() && (text.charAt(index) != '\n' || interpolations > 0)) {
      char next = text.charAt(index++);
      if (next == '\\') {
        index++;
      } else if (next == '$' && quote == '"' && text.startsWith("{", index)) {
        interpolations++;
      } else if (next == '}' && interpolations > 0) {
        interpolations--;
      } else if (next == quote && interpolations == 0) {
        break;
      }
    }
    return Math.min(index, text.length());
  }

  private void checkDepth(int depth) {
    if (depth > BuildSources.MAX_DEPTH) {
      throw problem("it is nested more than " + BuildSources.MAX_DEPTH + " deep", position);
    }
  }

  private BuildFileException problem(String problem, int offset) {
    return new BuildFileException(
        problem, 1 + (int) script.chars().limit(offset).filter(each -> each == '\n').count());
  }
}
