package dev.eoslint.stores;

import static java.util.stream.Collectors.joining;

import dev.eoslint.stores.Surroundings.Decision;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A printed call of the inbox, as its reader understands it.
 *
 * @param method the class and method that get the call
 * @param call the statement of the call, with {@link #WORK} in its lambda
 * @param text all that is printed as code
 */
record Snippet(String method, String call, String text) {

  private static final String WORK = "<work>\n";
  private static final Pattern CALL =
      Pattern.compile("(?ms)^ *((?:String \\w+ = )?\\w+\\.(?:once|runOnce)\\(.*?^ *}\\);)");
  private static final Pattern BLANK = Pattern.compile("(?<![\\w.])<([a-z][^<>\\n]*)>");
  private static final Pattern OUTCOME = Pattern.compile("String (\\w+) = ");
  private static final Pattern LOOP = Pattern.compile("for \\(.* (\\w+) : ");

  /** Reads the code of a finding. A loop in it stands for the listener's own. */
  static Snippet in(Parts finding, Surroundings choices) throws Repair.Unclear {
    String text = finding.text("fixCode");
    Matcher call = CALL.matcher(text);
    if (!call.find()) {
      throw new Repair.Unclear("There is no call of the inbox in " + text);
    }
    String code =
        call.group(1)
            .lines()
            .map(String::strip)
            .filter(line -> !line.equals("return <the outcome>;"))
            .map(line -> line.matches("<(checks and )?database writes>") ? WORK : line + "\n")
            .collect(joining());
    if (choices.input().hasEventId()) {
      code = code.replaceAll("<[^<>]*unique to the event[^<>]*>", "order.eventId()");
    }
    Matcher blank = BLANK.matcher(code.replace(WORK, ""));
    if (blank.find()) {
      throw new Repair.Unclear("Nothing is known to fill " + blank.group());
    }
    Matcher loop = LOOP.matcher(text);
    if (loop.find()) {
      code =
          code.replaceAll(
              "\\b" + loop.group(1) + "\\b(?=\\.)",
              choices.input().hasRecord() ? "record" : "order");
    }
    return new Snippet(Billing.LISTENER, code, text);
  }

  /** Returns the declarations of the fields that a class is to get. */
  List<String> fieldsOf(String type) {
    return all("(@Autowired .*;) // a new field of " + type);
  }

  Optional<String> addedParameter(String to) {
    return all("// Add a parameter to " + Pattern.quote(to + "(): ") + "(.*)").stream().findFirst();
  }

  /** Returns the work in the call, with the blanks filled and the remarks followed. */
  Work around(Work work) {
    Matcher outcome = OUTCOME.matcher(call);
    if (!outcome.lookingAt()) {
      return work.withWritesIn(this::filled);
    }
    String isPaid = outcome.group(1) + ".equals(\"paid\")";
    String declining = "return \"declined\";\n";
    String body = work.then("return \"paid\";\n", declining);
    boolean returnsRejection =
        work.decision() == Decision.REJECTION
            && !text.contains("Catch a rejection around this call");
    String statement = filled(returnsRejection ? Work.catchingRejection(body, declining) : body);
    Decision decision = returnsRejection ? Decision.BRANCH : work.decision();
    return Work.of(
        decision,
        (paid, declined) ->
            statement
                + (decision == Decision.ALWAYS_PAID || declined.isEmpty()
                    ? paid
                    : Work.branches(isPaid, paid, declined)));
  }

  private String filled(String work) {
    return call.replace(WORK, work.indent(2));
  }

  /** Returns the first group of each line that matches. */
  private List<String> all(String line) {
    return Pattern.compile("(?m)^" + line + "$")
        .matcher(text)
        .results()
        .map((MatchResult match) -> match.group(1))
        .toList();
  }
}
