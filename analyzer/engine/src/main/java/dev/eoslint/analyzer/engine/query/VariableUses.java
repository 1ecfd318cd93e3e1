package dev.eoslint.analyzer.engine.query;

import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.TreeWalk;
import dev.eoslint.analyzer.knowledge.names.Guess;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.TypedExpression;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/**
 * Records how one method body uses its local variables, on behalf of {@code ResultUses}: which hold
 * the results of calls, which are copied to others, and which are used in a way that path
 * conditions cannot track. A variable without such a use is called <em>plain</em>.
 */
public final class VariableUses {

  private final Set<String> declared = new HashSet<>();
  private final Set<String> mentioned = new LinkedHashSet<>();
  private final Set<String> usedOtherwise = new HashSet<>();

  /** The calls and targets of assignments whose value a variable holds. */
  private final Map<Site, String> held = new LinkedHashMap<>();

  /** The variables of which others hold the value, or whether it is a certain constant. */
  private final Map<String, Set<String>> copiedTo = new LinkedHashMap<>();

  public void declare(String variable) {
    declared.add(variable);
  }

  public boolean declares(String variable) {
    return declared.contains(variable);
  }

  public void mention(String variable) {
    mentioned.add(variable);
  }

  /** Notes a use of the variable that path conditions cannot track. */
  public void useOtherwise(String variable) {
    mentioned.add(variable);
    usedOtherwise.add(variable);
  }

  /** Notes that {@code variable} holds the value of {@code part}. */
  public void hold(Site part, String variable) {
    held.put(part, variable);
  }

  /** Notes that {@code holder} holds {@code variable}, or whether it is a certain constant. */
  public void copy(String variable, String holder) {
    mentioned.add(variable);
    copiedTo.computeIfAbsent(variable, key -> new LinkedHashSet<>()).add(holder);
  }

  /** Takes over what code that captures the variables does with them. */
  public void capturedBy(VariableUses inner) {
    for (String variable : inner.mentioned) {
      if (!inner.declares(variable)) {
        useOtherwise(variable);
      }
    }
  }

  /** Returns the calls and targets of assignments whose value is held by variables used plainly. */
  public Set<Site> plainlyHeld() {
    Set<Site> plain = new HashSet<>();
    held.forEach((part, variable) -> {
      if (isPlain(variable, new HashSet<>())) {
        plain.add(part);
      }
    });
    return plain;
  }

  private boolean isPlain(String variable, Set<String> seen) {
    return !seen.add(variable)
        || (declared.contains(variable)
            && !usedOtherwise.contains(variable)
            && copiedTo.getOrDefault(variable, Set.of()).stream()
                .allMatch(it -> isPlain(it, seen)));
  }

  /** Returns whether a call registers a listener that uses no local variable, and so no record. */
  public static boolean listensApart(String method, TypedExpression function) {
    return function.expression() instanceof Expression.Lambda lambda
        && Guess.LISTENER_REGISTRATION.matches(method)
        && TreeWalk.find(Expression.Name.class, lambda.body())
            .flatMap(name -> function.part(name).local().stream())
            .allMatch(local -> lambda.site().contains(local.declaration().site()));
  }
}
