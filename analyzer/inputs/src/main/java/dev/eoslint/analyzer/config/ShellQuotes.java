package dev.eoslint.analyzer.config;

import java.util.regex.Pattern;

/**
 * Follows which quote is open in a script. Single quotes around a nested script, as in {@code sh -c
 * '...'}, do not count, since the next shell expands what they hold.
 */
public final class ShellQuotes {
  private static final Pattern TAKES_SCRIPT = Pattern.compile("eval|-[a-z]*c");

  private final StringBuilder word = new StringBuilder();
  private String previousWord = "";
  private String open = "";
  private boolean inNestedScript;
  private boolean inComment;
  private boolean escaped;

  /** Takes the next part of the script. */
  public void read(String part) {
    part.chars().forEach(character -> read((char) character));
  }

  /** Returns the quote that is open after what was read, or the empty string. */
  public String open() {
    return open;
  }

  private void read(char character) {
    if (inComment) {
      inComment = character != '\n';
    } else if (escaped || (character == '\\' && !open.equals("'"))) {
      escaped = !escaped;
    } else if (!open.isEmpty()) {
      open = open.charAt(0) == character ? "" : open;
    } else if (!Character.isWhitespace(character)) {
      readUnquoted(character);
    } else if (!word.isEmpty()) {
      previousWord = word.toString();
      word.setLength(0);
    }
  }

  private void readUnquoted(char character) {
    if (character == '\''
        && (inNestedScript || (word.isEmpty() && TAKES_SCRIPT.matcher(previousWord).matches()))) {
      inNestedScript = !inNestedScript;
    } else if (character == '\'' || character == '"') {
      open = String.valueOf(character);
    }
    inComment = character == '#' && word.isEmpty();
    word.append(character);
  }
}
