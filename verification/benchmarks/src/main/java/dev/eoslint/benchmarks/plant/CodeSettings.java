package dev.eoslint.benchmarks.plant;

import com.github.javaparser.ast.CompilationUnit;
import com.github.javaparser.ast.expr.Expression;
import com.github.javaparser.ast.expr.MethodCallExpr;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** Finds the calls that set an id, auto-commit or the isolation level. */
final class CodeSettings {
  private static final Pattern SETTER =
      Pattern.compile(
          "put|putIfAbsent|of|entry|set|config|(set|with|add|consumer|producer)(Property|Config)");

  private CodeSettings() {}

  static List<Site> in(Source source, CompilationUnit unit) {
    List<Site> sites = new ArrayList<>();
    for (MethodCallExpr call : unit.findAll(MethodCallExpr.class)) {
      List<Expression> arguments = call.getArguments();
      if (call.getNameAsString().matches("setTransaction(al)?IdPrefix") && arguments.size() == 1) {
        sites.add(id(source, arguments.get(0)));
      } else if (SETTER.matcher(call.getNameAsString()).matches()) {
        for (int i = 0; i + 1 < arguments.size(); i += 2) {
          entry(source, arguments.get(i), arguments.get(i + 1)).ifPresent(sites::add);
        }
      }
    }
    return sites;
  }

  private static Optional<Site> entry(Source source, Expression key, Expression value) {
    String old = value.toString().toLowerCase(Locale.ROOT);
    if (names(key, "transactional.id") && !value.isNullLiteralExpr()) {
      return Optional.of(id(source, value));
    }
    if (names(key, "enable.auto.commit") && !old.contains("true")) {
      return Optional.of(
          new Site(
              Kind.AUTO_COMMIT_ON,
              source,
              source.replace(value, value.isBooleanLiteralExpr() ? "true" : "\"true\"")));
    }
    if (names(key, "isolation.level") && !old.contains("uncommitted")) {
      // An entry that repeats a default fits into a statement, a chain and Map.of alike.
      return Optional.of(
          new Site(
              Kind.ISOLATION_REMOVED,
              source,
              source.replace(key, "\"check.crcs\""),
              source.replace(value, "\"true\"")));
    }
    return Optional.empty();
  }

  private static boolean names(Expression key, String setting) {
    String constant = setting.toUpperCase(Locale.ROOT).replace('.', '_');
    return key.isStringLiteralExpr()
        ? key.asStringLiteralExpr().getValue().equals(setting)
        : key.toString().matches("([\\w.]+\\.)?" + constant + "(_CONFIG)?");
  }

  private static Site id(Source source, Expression value) {
    return new Site(
        Kind.CONSTANT_ID,
        source,
        source.replace(value, "\"" + source.idAt(source.start(value)) + "\""));
  }
}
