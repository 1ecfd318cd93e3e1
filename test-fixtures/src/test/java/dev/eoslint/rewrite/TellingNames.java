package dev.eoslint.rewrite;

import com.github.javaparser.ast.body.MethodDeclaration;
import com.github.javaparser.ast.expr.MethodCallExpr;
import dev.eoslint.analyzer.dialect.effect.call.OperationName;
import dev.eoslint.analyzer.dialect.effect.idempotency.IdempotencyNames;
import dev.eoslint.analyzer.knowledge.names.Guess;
import dev.eoslint.analyzer.model.SideWork;
import java.util.HashSet;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The names that are evidence. Nothing but its name tells that {@code findPrice} posts a query, or
 * that {@code addToLog} does side work. A refactoring that removes such a name removes a fact.
 */
final class TellingNames {
  private static final Pattern POST = Pattern.compile("post|POST");

  private TellingNames() {}

  static boolean includes(MethodDeclaration method, JavaFile file) {
    String name = method.getNameAsString();
    return SideWork.named(name).isPresent()
        || ((OperationName.of(name).asks() || Guess.LOGIN_METHOD.matches(name))
            && posts(method, file, new HashSet<>()));
  }

  /** A value that is passed to code without source is an idempotency key by its name alone. */
  static boolean includes(Variable variable) {
    String name = variable.name().asString();
    return IdempotencyNames.isKeyField(name) || Guess.EVENT_ID.matches(name);
  }

  private static boolean posts(MethodDeclaration method, JavaFile file, Set<String> seen) {
    return method.findAll(MethodCallExpr.class).stream()
        .map(MethodCallExpr::getNameAsString)
        .filter(seen::add)
        .anyMatch(name ->
            POST.matcher(name).lookingAt()
                || file
                    .unit()
                    .findAll(MethodDeclaration.class, each -> each.getNameAsString().equals(name))
                    .stream()
                    .anyMatch(callee -> posts(callee, file, seen)));
  }
}
