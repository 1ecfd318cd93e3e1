package dev.eoslint.stores;

import dev.eoslint.stores.Combination.Layout;
import dev.eoslint.stores.Combination.SendPlace;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The source code of a {@link Combination}.
 *
 * @param number tells its classes from those of the other listeners in its project
 */
record Listener(Combination choices, int number) {

  private static final Pattern BLANK =
      Pattern.compile("\\b(FRESH|SEEN|DEMAND|WRITES|SEND|REFUSAL|ANSWER|LOG)\\b");

  String beanName() {
    return "intake" + number;
  }

  /** Returns the sources of its classes, by their names. */
  Map<String, String> classes(Project project) {
    String name = "Intake" + number;
    String listener =
        project.listener(
            name, "Object", choices.layout() == Layout.TRANSACTIONAL_LISTENER, lines(body()));
    if (choices.layout() != Layout.SERVICE) {
      return Map.of(name, listener);
    }
    String desk = "Desk" + number;
    return Map.of(
        name,
        listener.replaceFirst("\\{\n", "{\n  @Autowired %s desk;\n".formatted(desk)),
        desk,
        project.service(
            desk,
            (choices.reaction().throwsException() ? "void" : "boolean")
                + " apply(Event event, String id)",
            lines(serviceBody())));
  }

  private String body() {
    String reaction = choices.reaction().code;
    if (choices.place() == SendPlace.BEFORE_WRITES) {
      reaction = reaction.replace("WRITES SEND", "SEND WRITES");
    }
    reaction = (choices.layout() == Layout.SERVICE ? "" : check("before")) + " " + reaction;
    if (choices.place() == SendPlace.BEFORE_CHECK) {
      reaction = "SEND " + reaction.replace("SEND", "");
    }
    return "String id = %s; %s %s"
        .formatted(
            choices.id().code,
            choices.content() == Combination.Content.STATUS_BEFORE
                ? "Object before = %s;".formatted(read("status"))
                : "",
            BLANK
                .matcher(reaction)
                .replaceAll(blank -> Matcher.quoteReplacement(fill(blank.group()))));
  }

  private String serviceBody() {
    return choices.reaction().throwsException()
        ? "%s %s %s".formatted(check("before"), demand(), writes())
        : "%s if (%s) { return false; } %s return true;"
            .formatted(check("before"), check("seen"), writes());
  }

  private String fill(String blank) {
    boolean service = choices.layout() == Layout.SERVICE;
    return switch (blank) {
      case "FRESH" -> service ? "desk.apply(event, id)" : check("fresh");
      case "SEEN" -> service ? "!desk.apply(event, id)" : check("seen");
      case "DEMAND" -> service ? "desk.apply(event, id);" : demand();
      case "WRITES" -> service ? "" : writes();
      case "SEND" -> send("\"out\"", success());
      case "REFUSAL" -> send(topicOfRefusal(), refusal());
      case "ANSWER" ->
          choices.content() == Combination.Content.OTHER_TOPIC
              ? send("fresh ? \"out\" : " + topicOfRefusal(), success())
              : send("\"out\"", "fresh ? %s : %s".formatted(success(), refusal()));
      default -> "System.err.println(\"Known.\");";
    };
  }

  private String demand() {
    return check("demand").isEmpty()
        ? "if (%s) { throw new Refusal(); }".formatted(check("seen"))
        : check("demand");
  }

  private String writes() {
    return check("mark") + " " + choices.parts().under("writes").text(choices.write());
  }

  private static String send(String topic, String value) {
    return "kafka.send(%s, event.account(), %s);".formatted(topic, value);
  }

  private String success() {
    return switch (choices.content()) {
      case TEXT -> "\"APPROVED\"";
      case OBJECT -> "new Reply(event.eventId(), true)";
      case OTHER_TOPIC -> "event";
      case NEW_ID -> "new Reply(UUID.randomUUID().toString(), true)";
      case STATUS_BEFORE -> "\"was \" + before";
      case STATUS_AT_SEND -> "\"is \" + " + read("status");
      case TOTAL_AT_SEND -> "\"has \" + " + read("total");
    };
  }

  private String refusal() {
    return switch (choices.content()) {
      case TEXT, STATUS_BEFORE, STATUS_AT_SEND, TOTAL_AT_SEND -> "\"REJECTED\"";
      case OBJECT, NEW_ID -> "new Reply(event.eventId(), false)";
      case OTHER_TOPIC -> "event";
    };
  }

  private String topicOfRefusal() {
    return choices.content() == Combination.Content.OTHER_TOPIC ? "\"refused\"" : "\"out\"";
  }

  private String check(String part) {
    return choices.checkParts().text(part);
  }

  private String read(String column) {
    return choices.parts().under("reads").text(column);
  }

  /** Puts each statement on a line of its own, so that findings have different places. */
  private static String lines(String code) {
    return code.strip().replaceAll("(?<=[;{}]) +", "\n");
  }
}
