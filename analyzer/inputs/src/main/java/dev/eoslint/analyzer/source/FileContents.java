package dev.eoslint.analyzer.source;

import dev.eoslint.analyzer.source.path.FileNames;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;

/** Tells from its text what a file is, where its name leaves that open. */
final class FileContents {
  private static final Pattern TEST_FRAMEWORK =
      Pattern.compile(
          "\\b(?:junit|testng|mockito|assertj|testcontainers|jqwik|cucumber)\\.|@\\w*Test\\b|\\bextends\\s++\\w*(?:Test|IT\\b)");
  private static final Pattern PLAIN_TEXT_NAME =
      Pattern.compile("(?i)[^.]*+|.*\\.(?:txt|jsh|jav)|.*\\.java\\W.*");
  private static final Pattern HOCON_NAME = Pattern.compile("(?i).*\\.(?:conf|hocon)");
  private static final Pattern PROPERTY_LINE =
      Pattern.compile("\\s*+(?:[#!].*+|[\\w.\\[\\]%-]++\\s*+=.*+)?");
  private static final Pattern STATEMENT_END = Pattern.compile("(?m)\\);[\\s}]*?$");

  private FileContents() {}

  /** Returns whether a Java file uses a test framework, or extends a test. */
  static boolean usesTestFramework(Path file) {
    return TEST_FRAMEWORK.matcher(of(file)).find();
  }

  /**
   * Returns the kind of a file that the user names, such as {@code Relay.txt} or {@code
   * client.cfg}.
   */
  static Optional<FileKind> kindOfNamed(Path file) {
    String name = FileNames.name(file);
    Optional<FileKind> byName = FileKind.of(name);
    if (byName
        .filter(kind -> kind != FileKind.HOCON || HOCON_NAME.matcher(name).matches())
        .isPresent()) {
      return byName;
    }
    String text = of(file);
    if (text.contains("=")
        && text.replaceAll("\\\\\\R", "").lines().allMatch(PROPERTY_LINE.asMatchPredicate())) {
      return Optional.of(FileKind.PROPERTIES);
    }
    boolean isJava =
        PLAIN_TEXT_NAME.matcher(name).matches()
            && !text.startsWith("#")
            && STATEMENT_END.matcher(text).find();
    return isJava ? Optional.of(FileKind.JAVA) : byName;
  }

  /** Returns no text for an unreadable file, which the scan reports if it is in scope. */
  static String of(Path file) {
    try {
      return SourceText.read(file).content();
    } catch (IOException unreadable) {
      return "";
    }
  }
}
