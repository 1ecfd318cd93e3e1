package dev.eoslint.oracle.generator;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/** A class under construction, which gets the fields that its methods ask for. */
final class ClassDraft {

  private final String name;
  private final String annotation;
  private final Map<String, String> fields = new LinkedHashMap<>();
  private final Set<String> parameters = new LinkedHashSet<>();
  private final Set<String> assignments = new LinkedHashSet<>();
  private final Deque<String> methods = new ArrayDeque<>();
  private String supertype = "";

  ClassDraft(String name, String annotation) {
    this.name = name;
    this.annotation = annotation;
  }

  String name() {
    return name;
  }

  void implement(String type) {
    supertype = " implements " + type;
  }

  /** Adds a field that the constructor takes. Its type may follow a qualifier. */
  void inject(String type, String field) {
    parameters.add(type + " " + field);
    create(type.replaceFirst("^@\\S+ ", ""), field, field);
  }

  /** Adds a field that the constructor fills. */
  void create(String type, String field, String value) {
    fields.put(field, "private final " + type + " " + field + ";");
    assignments.add("this." + field + " = " + value + ";");
  }

  boolean has(String field) {
    return fields.containsKey(field);
  }

  /** Adds a method above the others, since callers are finished after what they call. */
  void method(Code method) {
    if (!methods.contains(method.text())) {
      methods.addFirst(method.text());
    }
  }

  String declaration() {
    String body = String.join("\n~\n", methods);
    String logger = "private static final Logger log = LoggerFactory.getLogger($.class);";
    return Code.of(
            "$\npublic class $ {\n$\n$\n~\npublic $($) {\n$\n}\n~\n$\n}",
            annotation,
            name + supertype,
            body.contains("log.") ? Code.of(logger, name) : Code.NONE,
            String.join("\n", fields.values()),
            name,
            String.join(", ", parameters),
            String.join("\n", assignments),
            body)
        .text();
  }
}
