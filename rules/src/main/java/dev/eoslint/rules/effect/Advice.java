package dev.eoslint.rules.effect;

import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.Remedy;
import java.util.Optional;

/** One fix: its text, which stands on its own, and any code and shared cause. */
record Advice(String text, Remedy remedy) {
  static Advice of(String text) {
    return new Advice(text, Remedy.NONE);
  }

  Advice showing(Optional<Remedy.Snippet> code) {
    return new Advice(text, new Remedy(code, remedy.cause()));
  }

  Advice showingJava(String code) {
    return showing(Optional.of(Remedy.Snippet.java(code)));
  }

  Advice under(Optional<Remedy.Cause> cause) {
    return new Advice(text, new Remedy(remedy.snippet(), cause));
  }

  Problem addTo(Problem problem) {
    Problem fixed = problem.withFix(text);
    Problem shown = remedy.snippet().map(fixed::withSnippet).orElse(fixed);
    return remedy.cause().map(shown::printedUnder).orElse(shown);
  }
}
