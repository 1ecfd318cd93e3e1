package dev.eoslint.analyzer.lint.account;

import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.UnreadCall;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Accounts for the code in transactions that was not followed, in one environment. */
record UnreadItems(List<UnreadCall> calls) {

  /** Returns whether the transaction with this begin has such code. */
  boolean areIn(Site begin) {
    return calls.stream().anyMatch(call -> call.transactions().contains(begin));
  }

  /**
   * Returns an item for each call that is not among {@code judged}. The links of a chain start at
   * one place, and count as one call.
   */
  Stream<CheckedItem> beside(Stream<Site> judged) {
    Set<Site> starts =
        judged.map(UnreadItems::startOf).collect(Collectors.toCollection(HashSet::new));
    List<CheckedItem> items = new ArrayList<>();
    for (UnreadCall call :
        calls.stream().sorted(Comparator.comparing(UnreadCall::inProcess)).toList()) {
      if (starts.add(startOf(call.site()))) {
        items.add(
            call.inProcess()
                ? Items.EFFECTS.notApplicable(
                    call.site(), call.reason() + " It seems to stay in the process.")
                : Items.EFFECTS.notChecked(call.site(), call.reason(), call.remedy()));
      }
    }
    return items.stream();
  }

  private static Site startOf(Site call) {
    return new Site(
        call.file(), call.startLine(), call.startColumn(), call.startLine(), call.startColumn());
  }
}
