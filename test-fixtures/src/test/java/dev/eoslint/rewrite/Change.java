package dev.eoslint.rewrite;

import com.github.javaparser.ast.Node;
import com.github.javaparser.ast.body.ClassOrInterfaceDeclaration;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The edits of one rewrite at one place. New code names library types in full, and gets imports.
 */
final class Change {
  /** Matches a string too, so that a class name in a setting stays as it is. */
  private static final Pattern QUALIFIED =
      Pattern.compile(
          "\"(?:\\\\.|[^\"\\\\])*+\"|\\b(?:java|jakarta|org|io|com)(?:\\.[a-z0-9]+)+\\.([A-Z]\\w*)");

  private record Splice(JavaFile file, int start, int end, String code) {}

  private final JavaFile file;
  private final Node place;
  private final Map<Path, String> newFiles = new TreeMap<>();
  private final Set<String> staticImports = new TreeSet<>();
  private final List<Splice> splices = new ArrayList<>();

  Change(JavaFile file, Node place) {
    this.file = file;
    this.place = place;
  }

  String path() {
    return file.path().toString().replace('\\', '/');
  }

  int line() {
    return place.getBegin().orElseThrow().line;
  }

  Change replace(Node node, String code) {
    return replace(node, node, code);
  }

  /** Replaces the code from the start of {@code first} to the end of {@code last}. */
  Change replace(Node first, Node last, String code) {
    splices.add(new Splice(file, file.start(first), file.end(last), code));
    return this;
  }

  Change before(Node node, String code) {
    return insert(file, file.start(node), code);
  }

  Change insert(JavaFile into, int offset, String code) {
    splices.add(new Splice(into, offset, offset, code));
    return this;
  }

  /** Adds a file for a type, with the package and the imports of {@code neighbor}. */
  Change addType(JavaFile neighbor, String name, String code) {
    String header = neighbor.text().substring(0, neighbor.start(neighbor.unit().getType(0)));
    newFiles.put(neighbor.path().resolveSibling(name + ".java"), header + code);
    return this;
  }

  /** Adds members at the top of the class, so that new fields are set before any code runs. */
  Change declare(String members) {
    ClassOrInterfaceDeclaration type =
        Syntax.around(place, ClassOrInterfaceDeclaration.class).orElseThrow();
    return insert(file, file.start(type.getMember(0)), members + "\n");
  }

  Change importStatic(String member) {
    staticImports.add("\nimport static " + member + ";");
    return this;
  }

  /** Declares the logger {@code STEP_LOG}. */
  Change withLogger() {
    return declare(
        "private static final org.slf4j.Logger STEP_LOG = org.slf4j.LoggerFactory.getLogger(\"steps\");");
  }

  /** Returns the new text of each file that changes. */
  Map<Path, String> texts(Fixture fixture) {
    Map<Path, String> texts = new TreeMap<>(newFiles);
    for (JavaFile source : fixture.sources()) {
      List<Splice> own =
          splices.stream()
              .filter(splice -> splice.file().path().equals(source.path()))
              .sorted(
                  Comparator.comparingInt(Splice::start).thenComparingInt(Splice::end).reversed())
              .toList();
      if (!own.isEmpty()) {
        texts.put(source.path(), apply(own, source, fixture));
      }
    }
    return texts;
  }

  private String apply(List<Splice> lastFirst, JavaFile source, Fixture fixture) {
    StringBuilder text = new StringBuilder(source.text());
    Set<String> imports =
        new TreeSet<>(source.path().equals(file.path()) ? staticImports : Set.of());
    for (Splice splice : lastFirst) {
      String code =
          QUALIFIED
              .matcher(splice.code())
              .replaceAll(type -> {
                String line = "import " + type.group() + ";";
                if (type.group(1) == null) {
                  return Matcher.quoteReplacement(type.group());
                } else if (source.text().contains(line)) {
                  return type.group(1);
                } else if (fixture.mentions("\\b" + type.group(1) + "\\b")) {
                  return type.group();
                }
                imports.add("\n" + line);
                return type.group(1);
              });
      text.replace(splice.start(), splice.end(), code);
    }
    int header = source.unit().getPackageDeclaration().map(source::end).orElse(0);
    return text.insert(header, String.join("", imports)).toString();
  }
}
