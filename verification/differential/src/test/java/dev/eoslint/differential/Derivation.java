package dev.eoslint.differential;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.stream.Stream;

/** A production with its holes filled. */
record Derivation(Production production, List<Derivation> parts) {
  private static final String TEMPLATE = Grammar.resource("Main.template");

  Derivation with(int index, Derivation part) {
    List<Derivation> changed = new ArrayList<>(parts);
    changed.set(index, part);
    return new Derivation(production, changed);
  }

  /** Returns itself and all that it holds. */
  Stream<Derivation> all() {
    return Stream.concat(Stream.of(this), parts.stream().flatMap(Derivation::all));
  }

  /** Returns the class {@code Main}, with at most one marker on a line. */
  String source(String packageName) {
    Writer writer = new Writer();
    String code = writer.write(this);
    return TEMPLATE
        .replace("$package", packageName)
        .replace("$code", code.replace("; ", ";\n"))
        .replace("$members", writer.members.toString().replace("; ", ";\n"));
  }

  @Override
  public String toString() {
    Writer writer = new Writer();
    return writer.write(this) + writer.members;
  }

  private static final class Writer {
    private final StringBuilder members = new StringBuilder();
    private int names;
    private int markers;

    String write(Derivation node) {
      String suffix = Integer.toString(++names);
      Iterator<Derivation> next = node.parts.iterator();
      String code = filled(node.production.code().replace("#", suffix), next);
      String declared = filled(node.production.members().replace("#", suffix), next);
      members.append(declared.isEmpty() ? "" : "\n" + declared);
      return code;
    }

    private String filled(String text, Iterator<Derivation> next) {
      return Production.HOLE
          .matcher(text)
          .replaceAll(hole ->
              hole.group(2).equals("id")
                  ? Integer.toString(++markers)
                  : Matcher.quoteReplacement(write(next.next())));
    }
  }
}
