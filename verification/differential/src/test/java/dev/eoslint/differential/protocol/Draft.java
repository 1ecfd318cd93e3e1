package dev.eoslint.differential.protocol;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The code of one fragment of each dimension, put together, with every slip that it offers. */
final class Draft {
  private static final Pattern REFERENCE = Pattern.compile("\\$([a-z]+)(?:\\.([a-z]+))?");
  private final Map<String, Fragment> chosen;
  private final Map<String, Fragment> defaults;
  private final List<Fragment> used = new ArrayList<>();
  private final List<Line> lines = new ArrayList<>();

  Draft(Map<String, Fragment> chosen, Map<String, Fragment> defaults) {
    this.chosen = chosen;
    this.defaults = defaults;
    List<Line> classes = new ArrayList<>(part("program", ""));
    List<Line> members = new ArrayList<>();
    // The members and types of a fragment can refer to further fragments, so the list grows.
    for (int index = 0; index < used.size(); index++) {
      members.addAll(part(used.get(index).dimension(), "members"));
      classes.addAll(part(used.get(index).dimension(), "types"));
    }
    classes.forEach(line -> lines.addAll(line.code().equals("%members") ? members : List.of(line)));
  }

  private List<Line> part(String dimension, String name) {
    Fragment fragment = chosen.get(dimension);
    if (fragment != null && !used.contains(fragment)) {
      used.add(fragment);
    }
    return Stream.of(chosen, defaults)
        .flatMap(fragments -> Stream.ofNullable(fragments.get(dimension)))
        .flatMap(each -> Stream.ofNullable(each.parts().get(name)))
        .findFirst()
        .orElse(List.of())
        .stream()
        .flatMap(written -> expanded(Line.parse(written)).stream())
        .toList();
  }

  /** A reference that is alone on its line stands for lines, and any other for a piece of one. */
  private List<Line> expanded(Line line) {
    Matcher reference = REFERENCE.matcher(line.code());
    if (reference.matches()) {
      return referredTo(reference).stream().map(each -> each.within(line)).toList();
    }
    String code =
        reference.replaceAll(piece ->
            Matcher.quoteReplacement(
                referredTo(piece).stream().map(Line::code).collect(Collectors.joining())));
    return List.of(
        new Line(
            code.replace(")  {", ") {").replace(") ;", ");"), line.addedBy(), line.removedBy()));
  }

  private List<Line> referredTo(MatchResult reference) {
    return part(reference.group(1), Objects.requireNonNullElse(reference.group(2), ""));
  }

  List<String> slips() {
    return lines.stream().flatMap(Line::slips).distinct().toList();
  }

  Program with(String slip, String name) {
    List<String> code =
        lines.stream().filter(line -> line.isPresentWith(slip)).map(Line::code).toList();
    return new Program(
        name, slip, used.stream().map(Fragment::toString).toList(), Layout.files(name, code));
  }
}
