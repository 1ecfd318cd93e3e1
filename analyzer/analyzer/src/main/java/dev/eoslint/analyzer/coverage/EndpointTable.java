package dev.eoslint.analyzer.coverage;

import dev.eoslint.analyzer.coverage.Endpoint.Broker;
import dev.eoslint.analyzer.coverage.Endpoint.Role;
import dev.eoslint.analyzer.knowledge.DataTable;
import dev.eoslint.analyzer.knowledge.names.Words;
import dev.eoslint.analyzer.symbols.JavaType;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The rows of {@code endpoints.tsv}. */
final class EndpointTable {
  static final String ANNOTATION = "@";
  static final String CONSTRUCTOR = "new";

  private static final List<Row> ROWS = load();
  private static final Map<String, List<Row>> BY_TYPE =
      Map.copyOf(ROWS.stream().collect(Collectors.groupingBy(Row::type)));
  private static final Set<String> MEMBERS =
      ROWS.stream().map(Row::member).collect(Collectors.toUnmodifiableSet());

  /** One member of one type, which has its qualified name. */
  record Row(Role role, Broker broker, String type, String member) {

    /** Returns what a file that uses it must contain. Every other file calls some stream(). */
    private String word() {
      boolean byType =
          member.equals(ANNOTATION)
              || member.equals(CONSTRUCTOR)
              || type.startsWith("org.apache.kafka.streams.");
      return byType ? Words.afterLastDot(type) : member;
    }
  }

  private EndpointTable() {}

  static Optional<Row> find(String type, String member) {
    return BY_TYPE.getOrDefault(type, List.of()).stream()
        .filter(row -> row.member().equals(member))
        .findFirst();
  }

  static boolean hasType(String type) {
    return BY_TYPE.containsKey(type);
  }

  /** Returns the simple names of its types. */
  static Stream<String> typeNames() {
    return ROWS.stream().map(row -> JavaType.library(row.type()).simpleName()).distinct();
  }

  static boolean hasMember(String member) {
    return MEMBERS.contains(member);
  }

  /** Returns the words of which a file with an endpoint has one. */
  static List<String> words() {
    return ROWS.stream().map(Row::word).distinct().toList();
  }

  /** Returns the annotations of listeners as code spells them, such as {@code @KafkaListener}. */
  static Stream<String> listenerAnnotations() {
    return ROWS.stream()
        .filter(row -> row.role() == Role.LISTENER)
        .map(row -> ANNOTATION + row.word());
  }

  private static List<Row> load() {
    return DataTable.lines(EndpointTable.class, "endpoints.tsv").stream()
        .flatMap(line -> rows(line.split("\t", -1)))
        .toList();
  }

  private static Stream<Row> rows(String[] columns) {
    Role role = Role.valueOf(columns[0]);
    Broker broker = Broker.valueOf(columns[1]);
    return Stream.of(columns[3].split(" ", -1))
        .flatMap(type ->
            Stream.of(columns[4].split(" ", -1))
                .map(member -> new Row(role, broker, columns[2] + "." + type, member)));
  }
}
