package dev.eoslint.analyzer.symbols;

import dev.eoslint.analyzer.ir.JavaFile;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The symbols of the {@link Outlines} of one project. Each is read when it is first asked for. */
final class OutlinedTypes {
  private final JavaProject project;
  private final Outlines outlines;
  private final Map<Question, Optional<TypeSymbol>> known = new HashMap<>();
  private final Set<String> paths = new HashSet<>();

  private record Question(Outlines.Origin origin, String name) {}

  OutlinedTypes(JavaProject project, Outlines outlines) {
    this.project = project;
    this.outlines = outlines;
  }

  Optional<TypeSymbol> find(Outlines.Origin origin, String qualifiedName) {
    Question question = new Question(origin, qualifiedName);
    Optional<TypeSymbol> found = known.get(question);
    if (found == null) {
      found = read(origin, qualifiedName);
      known.put(question, found);
    }
    return found;
  }

  private Optional<TypeSymbol> read(Outlines.Origin origin, String name) {
    int dot = name.lastIndexOf('.');
    String simpleName = name.substring(dot + 1);
    if (dot < 0
        || name.startsWith("java.")
        || simpleName.isEmpty()
        || !Character.isUpperCase(simpleName.charAt(0))) {
      return Optional.empty();
    }
    Optional<JavaFile> declaring = outlines.declaring(origin, name);
    declaring.ifPresent(file -> paths.add(file.path()));
    return declaring
        .flatMap(file ->
            file.types().stream()
                .filter(type -> type.name().equals(simpleName))
                .findFirst()
                .map(type -> TypeSymbol.outline(project, file, type)))
        .or(() ->
            find(origin, name.substring(0, dot)).flatMap(outer -> outer.memberType(simpleName)));
  }

  boolean has(JavaFile file) {
    return paths.contains(file.path());
  }
}
