package dev.eoslint.analyzer.lint;

import dev.eoslint.analyzer.lint.account.CheckedItem;
import dev.eoslint.analyzer.lint.account.MainCheckAccount;
import dev.eoslint.analyzer.lint.account.Sentences;
import dev.eoslint.analyzer.lint.account.SharedCause;
import dev.eoslint.analyzer.lint.account.UncheckedPlace;
import dev.eoslint.analyzer.rule.Confidence;
import dev.eoslint.analyzer.rule.FixDetails;
import dev.eoslint.analyzer.rule.Problem;
import dev.eoslint.analyzer.rule.RuleInfo;
import dev.eoslint.analyzer.rule.Severity;
import dev.eoslint.analyzer.source.SourceTree;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reports the places that a main check could not decide. */
@RuleInfo(
    name = MainCheckAccount.RULE,
    title = "Place that was not checked",
    since = "0.1.0",
    severity = Severity.WARNING,
    errorIf = "failOnUnchecked is true",
    infoIf = "the code visibly applies the cure",
    confidence = Confidence.HIGH,
    tags = {"coverage"})
final class NotChecked {

  private static final int MOST_SENTENCES = 2;
  private static final int LONGEST_FIX = 240;

  private NotChecked() {}

  /** Returns one problem for each place of the items. */
  static List<Problem> in(
      List<CheckedItem> unchecked, List<SharedCause> causes, SourceTree sources) {
    List<UncheckedPlace> places = UncheckedPlace.of(unchecked);
    Map<FixDetails.Cause, Long> counts =
        places.stream()
            .flatMap(place -> place.fixDetails().cause().stream())
            .collect(Collectors.groupingBy(Function.identity(), Collectors.counting()));
    Map<FixDetails.Cause, AcceptingComment> shared = new HashMap<>();
    causes.stream()
        .map(SharedCause::heading)
        .filter(cause -> counts.getOrDefault(cause, 0L) > 1)
        .forEach(cause ->
            AcceptingComment.ofCause(cause.site(), sources)
                .ifPresent(comment -> shared.put(cause, comment)));
    return places.stream()
        .map(place ->
            problem(
                place,
                place
                    .fixDetails()
                    .cause()
                    .map(shared::get)
                    .or(() -> AcceptingComment.ofPlace(place.site(), sources))))
        .toList();
  }

  /** Returns the problem of a place. The advice that does not fit into its fix ends its why. */
  private static Problem problem(UncheckedPlace place, Optional<AcceptingComment> comment) {
    Problem bare =
        Problem.at(place.site(), place.unknown())
            .withWhy(place.reason())
            .withSeverity(
                place.items().stream().allMatch(CheckedItem::cureSeen)
                    ? Severity.INFO
                    : Severity.WARNING);
    Problem caused = place.fixDetails().cause().map(bare::printedUnder).orElse(bare);
    Problem problem = place.fixDetails().place().map(caused::reviewedAs).orElse(caused);
    Optional<FixDetails.Snippet> code = place.fixDetails().snippet();
    if (code.isEmpty() && comment.isPresent()) {
      String fix = place.step() + " " + comment.get().introduction();
      if (fits(Sentences.of(fix))) {
        return problem.withFix(fix).withSnippet(comment.get().code());
      }
    }
    List<String> steps = Sentences.of(place.step());
    List<String> advice = new ArrayList<>(steps);
    advice.add(
        comment
            .map(AcceptingComment::quotation)
            .orElse("After a review, you can add it to the baseline."));
    // Code must follow the sentence that introduces it.
    int inFix = code.isPresent() ? steps.size() : advice.size();
    while (inFix > 1 && !fits(advice.subList(0, inFix))) {
      inFix--;
    }
    return code.map(problem::withSnippet)
        .orElse(problem)
        .withFix(String.join(" ", advice.subList(0, inFix)))
        .withWhy(
            Stream.concat(Stream.of(place.reason()), advice.stream().skip(inFix))
                .collect(Collectors.joining(" ")));
  }

  private static boolean fits(List<String> sentences) {
    return sentences.size() <= MOST_SENTENCES
        && String.join(" ", sentences).length() <= LONGEST_FIX;
  }
}
