package dev.eoslint.stores;

import static java.util.stream.Collectors.joining;

import java.util.List;

/** Writes the classes of a generated service's beans. */
final class Bean {

  private Bean() {}

  /** Returns a component. Its constructor sets all fields but an entity manager. */
  static String source(String name, List<String> fields, String members) {
    List<String> parameters =
        fields.stream().filter(field -> !field.startsWith("@PersistenceContext")).toList();
    return """
    @Component
    public class %1$s {
    %2$s
      public %1$s(%3$s) {
    %4$s  }

    %5$s}
    """
        .formatted(
            name,
            fields.stream()
                .map(field ->
                    parameters.contains(field)
                        ? "private final " + field.replaceFirst("@\\S+ ", "")
                        : field)
                .map("  %s;\n"::formatted)
                .collect(joining()),
            String.join(", ", parameters),
            parameters.stream()
                .map(Bean::nameIn)
                .map("    this.%1$s = %1$s;\n"::formatted)
                .collect(joining()),
            members.indent(2));
  }

  /** Returns the name that the declaration of a field or parameter ends in. */
  static String nameIn(String declaration) {
    return declaration.substring(declaration.lastIndexOf(' ') + 1);
  }

  /** Returns the source of a class with one more field or method. */
  static String withMember(String source, String member) {
    return source.substring(0, source.lastIndexOf('}')) + member.indent(2) + "}\n";
  }
}
