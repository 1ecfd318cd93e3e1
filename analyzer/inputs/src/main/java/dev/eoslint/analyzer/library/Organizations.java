package dev.eoslint.analyzer.library;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Tells by their names whether two packages are of one company or project. */
public final class Organizations {
  /** Hosts of many authors, and countries whose names have two levels, take a third part. */
  private static final Pattern START =
      Pattern.compile(
          "(?:(?:com|io|org)\\.(?:github|gitlab|apache|eclipse)|(?!io)[a-z]{2}\\.(?:co|com|org|gov|gouv|ac|net|admin))\\.\\w+|\\w+\\.\\w+|\\w*");

  private Organizations() {}

  public static boolean areSame(String onePackage, String otherPackage) {
    return of(onePackage).equals(of(otherPackage));
  }

  /** Returns whether the folders of a source file are those of a package's organization. */
  public static boolean owns(String packageName, String path) {
    return ("/" + path).contains("/" + of(packageName).replace('.', '/') + "/");
  }

  /** Returns the start of a package that names its organization. */
  public static String of(String packageName) {
    Matcher start = START.matcher(packageName);
    return start.lookingAt() ? start.group() : packageName;
  }
}
