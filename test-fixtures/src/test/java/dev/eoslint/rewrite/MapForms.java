package dev.eoslint.rewrite;

import com.github.javaparser.ast.expr.ObjectCreationExpr;
import com.github.javaparser.ast.expr.SimpleName;
import java.util.List;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Builds the same settings in each of the usual ways. */
final class MapForms {
  /** {@code Map.of} has no overload for more. */
  private static final int MOST_PAIRS = 10;

  private MapForms() {}

  static List<Rewrite> all() {
    return List.of(
        form(
            "put",
            settings ->
                settings.map().isPresent()
                    ? Optional.empty()
                    : settings.filledBy(
                        map -> settings.each(map + ".put(%s, %s);", "\n"), "listed")),
        form(
            "putAll",
            settings ->
                settings.filledBy(
                    map ->
                        "java.util.Map<String, %s> extra1 = new java.util.HashMap<>();\n%s\n%s.putAll(extra1);"
                            .formatted(
                                settings.valueType(),
                                settings.each("extra1.put(%s, %s);", "\n"),
                                map),
                    "merged1")),
        form(
            "Map.of",
            settings ->
                Optional.of(settings)
                    .filter(each -> each.map().isPresent())
                    .map(each -> each.from(mapOf(each)))),
        expression("Map.ofEntries", MapForms::ofEntries),
        expression(
            "ImmutableMap.builder",
            settings ->
                "com.google.common.collect.ImmutableMap.<String, %s>builder()\n%s\n.build()"
                    .formatted(settings.valueType(), settings.each(".put(%s, %s)", "\n"))),
        expression(
            "Stream.of and toMap",
            settings ->
                "java.util.stream.Stream.of(%s)\n%s".formatted(entries(settings), toMap(settings))),
        form("Stream.concat and toMap", MapForms::concatenated),
        form("double brace", MapForms::doubleBrace),
        form("copy constructor", MapForms::copied),
        form("setProperty", MapForms::properties),
        form(
            "loop over entries",
            settings ->
                settings.filledBy(
                    map ->
                        "for (java.util.Map.Entry<String, %s> entry1 : %s.entrySet()) {\n%s.put(entry1.getKey(), entry1.getValue());\n}"
                            .formatted(settings.valueType(), mapOf(settings), map),
                    "looped")),
        form(
            "table of pairs",
            settings ->
                settings.filledBy(
                    map ->
                        "%1$s[][] pairs1 = {\n%2$s\n};\nfor (%1$s[] pair1 : pairs1) {\n%3$s.put((String) pair1[0], pair1[1]);\n}"
                            .formatted(settings.valueType(), settings.each("{%s, %s}", ",\n"), map),
                    "paired")),
        form("enum keys", MapForms::enumKeys),
        form("stripped prefix", MapForms::strippedPrefix),
        form("own builder", settings -> Optional.of(ownBuilder(settings))));
  }

  private static Rewrite form(String name, Function<Settings, Optional<Change>> change) {
    return new Rewrite(
        name, fixture -> Settings.in(fixture).flatMap(each -> change.apply(each).stream()));
  }

  private static Rewrite expression(String name, Function<Settings, String> code) {
    return form(name, settings -> Optional.of(settings.from(code.apply(settings))));
  }

  private static String mapOf(Settings settings) {
    return settings.entries().size() > MOST_PAIRS
        ? ofEntries(settings)
        : "java.util.Map.<String, %s>of(%s)"
            .formatted(settings.valueType(), settings.each("%s, %s", ",\n"));
  }

  private static String ofEntries(Settings settings) {
    return "java.util.Map.<String, %s>ofEntries(%s)"
        .formatted(settings.valueType(), entries(settings));
  }

  private static String entries(Settings settings) {
    return settings.each("java.util.Map.entry(%s, %s)", ",\n");
  }

  private static String toMap(Settings settings) {
    return ".collect(java.util.stream.Collectors.toMap(java.util.Map.Entry::getKey, %s))"
        .formatted(
            settings.valueType().equals("String")
                ? "java.util.Map.Entry::getValue"
                : "entry2 -> (Object) entry2.getValue()");
  }

  private static Optional<Change> concatenated(Settings settings) {
    int size = settings.entries().size();
    return size < 2
        ? Optional.empty()
        : Optional.of(
            settings.from(
                "java.util.stream.Stream.concat(%s.entrySet().stream(),\n%s.entrySet().stream())\n%s"
                    .formatted(
                        mapOf(settings.slice(0, size / 2)),
                        mapOf(settings.slice(size / 2, size)),
                        toMap(settings))));
  }

  /** In the braces, {@code this} and the methods of a map hide those of the class around them. */
  private static Optional<Change> doubleBrace(Settings settings) {
    String values = settings.each("%2$s", " ");
    boolean captures =
        Syntax.member(settings.first()).stream()
            .anyMatch(member ->
                Syntax.declared(member)
                    .map(SimpleName::asString)
                    .anyMatch(name -> values.contains(name) && Syntax.assigns(member, name)));
    if (captures
        || Pattern.compile("\\bthis\\b|(?<!\\.)\\b(get\\w*|size|values|toString)\\(")
            .matcher(values)
            .find()) {
      return Optional.empty();
    }
    String body = " {{\n" + settings.each("put(%s, %s);", "\n") + "\n}}";
    return Optional.of(
        settings
            .creation()
            .map(creation -> created(settings, creation, settings.file().source(creation) + body))
            .orElseGet(() ->
                settings.from(
                    "new java.util.HashMap<String, %s>()%s"
                        .formatted(settings.valueType(), body))));
  }

  /** {@code new Properties(other)} makes defaults, which are no entries, so it is left out. */
  private static Optional<Change> copied(Settings settings) {
    String copy = "new java.util.HashMap<>(" + mapOf(settings) + ")";
    return settings.map().isEmpty()
        ? Optional.of(settings.from(copy))
        : settings
            .creation()
            .filter(creation -> creation.getType().getNameAsString().equals("HashMap"))
            .map(creation -> created(settings, creation, copy));
  }

  private static Change created(Settings settings, ObjectCreationExpr creation, String code) {
    return new Change(settings.file(), settings.first())
        .replace(creation, code)
        .replace(settings.first(), settings.last(), "");
  }

  /** The strings go through a {@code Properties}, and any other value is put as it is. */
  private static Optional<Change> properties(Settings settings) {
    return settings.filledBy(
        map ->
            settings.entries().stream()
                .map(entry ->
                    (entry.isString() ? "strings1.setProperty" : map + ".put")
                        + "(%s, %s);".formatted(entry.key(), entry.value()))
                .collect(
                    Collectors.joining(
                        "\n",
                        "java.util.Properties strings1 = new java.util.Properties();\n",
                        "\nfor (String name1 : strings1.stringPropertyNames()) {\n%s.put(name1, strings1.getProperty(name1));\n}"
                            .formatted(map))),
        "converted");
  }

  private static Optional<Change> enumKeys(Settings settings) {
    List<Settings.Entry> entries = settings.entries();
    if (!entries.stream().allMatch(Settings.Entry::hasConstantKey)) {
      return Optional.empty();
    }
    StringJoiner constants = new StringJoiner(",\n");
    StringJoiner puts = new StringJoiner("\n");
    for (int i = 0; i < entries.size(); i++) {
      constants.add("KEY_%d(%s)".formatted(i, entries.get(i).key()));
      puts.add("chosen1.put(Setting1.KEY_%d, %s);".formatted(i, entries.get(i).value()));
    }
    return settings
        .filledBy(
            map ->
                """
                java.util.Map<Setting1, %s> chosen1 = new java.util.EnumMap<>(Setting1.class);
                %s
                chosen1.forEach((setting1, value1) -> %s.put(setting1.key, value1));\
                """
                    .formatted(settings.valueType(), puts, map),
            "translated")
        .map(change ->
            change.declare(
                """
                private enum Setting1 {
                  %s;
                  final String key;
                  Setting1(String key) {
                    this.key = key;
                  }
                }\
                """
                    .formatted(constants)));
  }

  private static Optional<Change> strippedPrefix(Settings settings) {
    return settings.filledBy(
        map ->
            """
            java.util.Map<String, %1$s> prefixed1 = new java.util.LinkedHashMap<>();
            prefixed1.put("app.title", "Service");
            %2$s
            for (java.util.Map.Entry<String, %1$s> entry3 : prefixed1.entrySet()) {
              if (entry3.getKey().startsWith("client.")) {
                %3$s.put(entry3.getKey().substring("client.".length()), entry3.getValue());
              }
            }\
            """
                .formatted(
                    settings.valueType(),
                    settings.each("prefixed1.put(\"client.\" + %s, %s);", "\n"),
                    map),
        "stripped");
  }

  private static Change ownBuilder(Settings settings) {
    return settings
        .from("new Builder1()\n" + settings.each(".with(%s, %s)", "\n") + "\n.build()")
        .addType(
            settings.file(),
            "Builder1",
            """
            final class Builder1 {
              private final java.util.Map<String, %1$s> values = new java.util.HashMap<>();
              Builder1 with(String key, %1$s value) {
                values.put(key, value);
                return this;
              }
              java.util.Map<String, %1$s> build() {
                return new java.util.HashMap<>(values);
              }
            }
            """
                .formatted(settings.valueType()));
  }
}
