package dev.eoslint.stores;

import static java.util.stream.Collectors.joining;

import dev.eoslint.stores.Surroundings.Decision;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A printed call of the inbox, as its reader understands it.
 *
 * @param method the class and method that get the call
 * @param call the statement of the call, with {@link #WORK} in its lambda
 * @param withChecks whether the checks go into the lambda too
 */
record Snippet(String method, String call, boolean withChecks, Remarks remarks) {

  private static final String WORK = "<work>\n";
  private static final Pattern METHOD = Pattern.compile("In (\\w+\\.\\w+)\\(\\), ");
  private static final Pattern CALL =
      Pattern.compile("(?ms)^ *((?:String \\w+ = )?\\w+\\.(?:once|runOnce)\\(.*?^ *}\\);)");
  private static final Pattern BLANK = Pattern.compile("(?<![\\w.])<([a-z][^<>\\n]*)>");
  private static final Pattern OUTCOME = Pattern.compile("String (\\w+) = ");

  /** Reads the fix of a finding. A loop in it stands for the listener's own. */
  static Snippet in(Parts finding, Surroundings choices) throws Repair.Unclear {
    String text = finding.text("fixCode");
    Matcher method = METHOD.matcher(finding.text("fix"));
    Matcher call = CALL.matcher(text);
    if (!method.find() || !call.find()) {
      throw new Repair.Unclear("No method is given a call: " + finding.text("fix") + "\n" + text);
    }
    String code =
        call.group(1)
            .lines()
            .map(String::strip)
            .filter(line -> !line.equals("return <the outcome>;"))
            .map(line -> line.matches("<(checks and )?database writes>") ? WORK : line + "\n")
            .collect(joining());
    if (!code.contains(WORK) || BLANK.matcher(code.replace(WORK, "")).find()) {
      throw new Repair.Unclear("It is not known how to fill the blanks of " + text);
    }
    if (method.group(1).equals(Billing.LISTENER) && choices.input().isBatch()) {
      code = code.replaceFirst("(once|runOnce)\\(\\w+,", "$1(record,");
    }
    return new Snippet(method.group(1), code, text.contains("<checks and "), new Remarks(text));
  }

  /** Returns whether the call belongs in a method, and there in a template's callback or not. */
  boolean isFor(String other, boolean inCallback) {
    return method.equals(other)
        && remarks.say("Inside the callback of the TransactionTemplate") == inCallback;
  }

  /** Returns the work in the call, with the blanks filled and the remarks followed. */
  Work around(Work work) {
    Matcher outcome = OUTCOME.matcher(call);
    if (!outcome.lookingAt()) {
      return (withChecks ? Work.of(work.decision(), work::then) : work).withWritesIn(this::filled);
    }
    String isPaid = outcome.group(1) + ".equals(\"paid\")";
    String declining = "return \"declined\";\n";
    String body = work.then("return \"paid\";\n", declining);
    boolean returnsRejection =
        work.decision() == Decision.REJECTION && remarks.say("Return a rejection as the outcome");
    String statement = filled(returnsRejection ? Work.catchingRejection(body, declining) : body);
    Decision decision = returnsRejection ? Decision.BRANCH : work.decision();
    return Work.of(
        decision,
        (paid, declined) ->
            statement
                + (decision == Decision.BRANCH ? Work.branches(isPaid, paid, declined) : paid));
  }

  private String filled(String work) {
    return call.replace(WORK, work.indent(2));
  }
}
