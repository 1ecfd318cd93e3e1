package dev.eoslint.analyzer.dialect.aop;

import dev.eoslint.analyzer.dialect.inject.AnnotationValue;
import dev.eoslint.analyzer.dialect.spi.TextParser;
import dev.eoslint.analyzer.ir.Annotation;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Matches an AspectJ pointcut against a method. What it cannot read may match.
 *
 * @param declaring the advice or the named pointcut that holds the expression
 * @param depth how many named pointcuts lead here
 */
@TextParser
record Pointcut(MethodSymbol declaring, Callee callee, int depth) {

  private static final int DEEPEST = 8;
  private static final Pattern DESIGNATOR = Pattern.compile("(?s)(@?[\\w.]+)\\s*\\((.*)\\)");
  private static final Pattern SIGNATURE =
      Pattern.compile("([^()|&!]*)\\s([\\w.*+]+)\\s*\\(([^()]*)\\)(.*)");
  private static final Pattern ANNOTATION = Pattern.compile("@([\\w.]+)");

  /** Whether a pointcut selects a method. */
  enum Match {
    NO,
    MAYBE,
    YES;

    static Match of(boolean matches) {
      return matches ? YES : NO;
    }

    Match and(Match other) {
      return compareTo(other) < 0 ? this : other;
    }

    Match negated() {
      return this == MAYBE ? MAYBE : of(this == NO);
    }
  }

  /** Matches the expression in an annotation of {@link #declaring}. */
  Match of(Annotation annotation) {
    return AnnotationValue.of(annotation, "pointcut", declaring.owner())
        .or(() -> AnnotationValue.of(annotation, "value", declaring.owner()))
        .flatMap(AnnotationValue::text)
        .map(text ->
            anyOf(
                text.replaceAll("\\s+", " ")
                    .replaceAll("(?i) and ", " && ")
                    .replaceAll("(?i) or ", " || ")))
        .orElse(Match.MAYBE);
  }

  private Match anyOf(String text) {
    return operands(text, "||").stream()
        .map(all -> operands(all, "&&").stream().map(this::single).reduce(Match.YES, Match::and))
        .max(Comparator.naturalOrder())
        .orElse(Match.MAYBE);
  }

  private static List<String> operands(String text, String operator) {
    List<String> found = new ArrayList<>();
    int open = 0;
    int start = 0;
    for (int index = 0; index < text.length(); index++) {
      if (text.charAt(index) == '(') {
        open++;
      } else if (text.charAt(index) == ')') {
        open--;
      } else if (open == 0 && index >= start && text.startsWith(operator, index)) {
        found.add(text.substring(start, index).strip());
        start = index + operator.length();
      }
    }
    found.add(text.substring(start).strip());
    return found;
  }

  private Match single(String text) {
    if (text.startsWith("!")) {
      return single(text.substring(1).strip()).negated();
    } else if (text.startsWith("(") && text.endsWith(")")) {
      return anyOf(text.substring(1, text.length() - 1));
    }
    Matcher designator = DESIGNATOR.matcher(text);
    if (!designator.matches()) {
      return Match.MAYBE;
    }
    String argument = designator.group(2).strip();
    return switch (designator.group(1)) {
      case "@annotation" -> has(callee.onMethod(), argument);
      case "@within", "@target" -> has(callee.onClass(), argument);
      case "within", "target", "this" -> within(argument);
      case "execution" -> execution(argument);
      case "args" -> callee.declaration().map(method -> args(argument, method)).orElse(Match.MAYBE);
      default -> named(designator.group(1));
    };
  }

  /** A name in a pointcut is that of a type, or of a parameter that has the type. */
  private String typeOf(String name) {
    return declaring.declaration().parameters().stream()
        .filter(parameter -> parameter.name().equals(name))
        .map(parameter -> parameter.type().name())
        .findFirst()
        .orElse(name);
  }

  private Match has(List<Callee.Mark> marks, String name) {
    String type = "." + typeOf(name);
    return Match.of(
        marks.stream().anyMatch(mark -> type.endsWith("." + mark.annotation().simpleName())));
  }

  private Match within(String pattern) {
    Matcher annotation = ANNOTATION.matcher(pattern);
    if (annotation.lookingAt() && pattern.substring(annotation.end()).equals(" *")) {
      return has(callee.onClass(), annotation.group(1));
    }
    return pattern.matches("[\\w.*+]+")
        ? Match.of(callee.types().stream().anyMatch(type -> fits(typeOf(pattern), type)))
        : Match.MAYBE;
  }

  private Match execution(String pattern) {
    Matcher signature = SIGNATURE.matcher(pattern);
    if (!signature.matches()) {
      return Match.MAYBE;
    }
    Match match =
        Match.of(
            callee.types().stream()
                .anyMatch(type -> fits(signature.group(2), type + "." + callee.name())));
    Matcher annotation = ANNOTATION.matcher(signature.group(1));
    while (annotation.find()) {
      match = match.and(has(callee.onMethod(), annotation.group(1)));
    }
    if (!signature.group(3).strip().equals("..")) {
      match =
          match.and(
              callee
                  .declaration()
                  .map(method -> args(signature.group(3), method))
                  .orElse(Match.MAYBE));
    }
    boolean anySignature =
        annotation.replaceAll("").strip().matches("(public )?\\*") && signature.group(4).isBlank();
    return anySignature ? match : match.and(Match.MAYBE);
  }

  /** An argument of another declared type can still be of the wanted type when the call is made. */
  private Match args(String patterns, MethodSymbol method) {
    List<String> wanted = patterns.isBlank() ? List.of() : operands(patterns, ",");
    List<Variable> given = method.declaration().parameters();
    Match match = Match.YES;
    for (int index = 0; index < wanted.size(); index++) {
      String type = "." + typeOf(wanted.get(index));
      if (type.equals("...")) {
        return index == wanted.size() - 1 ? match : Match.MAYBE;
      } else if (index >= given.size()) {
        return Match.NO;
      } else if (!type.matches("\\.(\\*|Object)")
          && !type.endsWith("." + given.get(index).type().simpleName())) {
        match = Match.MAYBE;
      }
    }
    return match.and(Match.of(wanted.size() == given.size()));
  }

  private Match named(String name) {
    int dot = name.lastIndexOf('.');
    Optional<TypeSymbol> owner =
        dot < 0
            ? Optional.of(declaring.owner())
            : declaring.owner().resolveName(name.substring(0, dot)).flatMap(JavaType::symbol);
    return owner.filter(any -> depth < DEEPEST).stream()
        .flatMap(type -> type.lineage().stream())
        .flatMap(TypeSymbol::declaredMethods)
        .filter(method -> method.declaration().name().equals(name.substring(dot + 1)))
        .flatMap(this::definedBy)
        .findFirst()
        .orElse(Match.MAYBE);
  }

  private Stream<Match> definedBy(MethodSymbol method) {
    return method.declaration().annotations().stream()
        .filter(annotation -> annotation.simpleName().equals("Pointcut"))
        .map(new Pointcut(method, callee, depth + 1)::of);
  }

  /** A pattern may leave out the package. */
  private static boolean fits(String pattern, String name) {
    String regex =
        pattern
            .replace("+", "")
            .replace("*", "\\w*")
            .replace("..", "#")
            .replace(".", "\\.")
            .replace("#", "\\.(.*\\.)?");
    return name.matches("(.*\\.)?" + regex);
  }
}
