package dev.eoslint.benchmarks.calls;

import com.github.javaparser.JavaParser;
import com.github.javaparser.ParserConfiguration;
import com.github.javaparser.ast.CompilationUnit;
import com.github.javaparser.ast.Node;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The Java files of a tree, without its tests. A file is parsed when it is first needed. */
final class Sources {
  private static final Pattern TEST = Pattern.compile("(^|/)src/(it|\\w*[tT]est\\w*)/");
  private static final Pattern HEADER =
      Pattern.compile("\\b(?:class|interface|enum|record)\\s+([A-Z][^{;]*)\\{");
  private static final Pattern TYPE_NAME = Pattern.compile("\\b[A-Z]\\w*");

  private final Map<String, String> texts = new HashMap<>();
  private final Map<String, List<String>> filesByHeaderWord = new HashMap<>();
  private final Map<String, Optional<CompilationUnit>> units = new HashMap<>();
  private final IdentityHashMap<Node, String> files = new IdentityHashMap<>();

  Sources(Path tree) throws IOException {
    try (Stream<Path> all = Files.walk(tree)) {
      for (Path path : all.filter(Files::isRegularFile).sorted().toList()) {
        String file = tree.relativize(path).toString().replace('\\', '/');
        if (file.endsWith(".java") && !TEST.matcher(file).find()) {
          add(file, new String(Files.readAllBytes(path), StandardCharsets.UTF_8));
        }
      }
    }
  }

  private void add(String file, String text) {
    texts.put(file, text);
    HEADER
        .matcher(text)
        .results()
        .flatMap(header -> TYPE_NAME.matcher(header.group(1)).results())
        .map(word -> word.group())
        .distinct()
        .forEach(
            word -> filesByHeaderWord.computeIfAbsent(word, first -> new ArrayList<>()).add(file));
  }

  Stream<String> files() {
    return texts.keySet().stream().sorted();
  }

  boolean mention(Pattern words) {
    return texts.values().stream().anyMatch(text -> words.matcher(text).find());
  }

  /** Returns the files that may declare or extend a type with this simple name. */
  List<String> filesAround(String type) {
    return filesByHeaderWord.getOrDefault(type, List.of());
  }

  /** Returns the syntax of a file; nothing if it is not among the sources or does not parse. */
  Optional<CompilationUnit> unit(String file) {
    return units.computeIfAbsent(file, this::parse);
  }

  private Optional<CompilationUnit> parse(String file) {
    JavaParser parser =
        new JavaParser(
            new ParserConfiguration()
                .setLanguageLevel(ParserConfiguration.LanguageLevel.BLEEDING_EDGE)
                .setAttributeComments(false));
    Optional<CompilationUnit> unit =
        Optional.ofNullable(texts.get(file)).flatMap(text -> parser.parse(text).getResult());
    unit.ifPresent(root -> files.put(root, file));
    return unit;
  }

  String fileOf(Node node) {
    return Objects.requireNonNull(files.get(node.findRootNode()));
  }
}
