package dev.eoslint.analyzer.engine.jdk;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
import dev.eoslint.analyzer.knowledge.DataTable;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Tracks the name of a file through paths, URLs, resources, streams and readers. So {@link
 * PropertiesLoading} knows which file {@code props.load(new FileInputStream("kafka.properties"))}
 * reads.
 */
public final class FileHandles implements LibrarySemantics {
  private static final String STREAM = "java.io.InputStream";
  private static final String NAME = "resource name";
  private static final String ON_CLASS_PATH = "on the class path";
  private static final String TABLE = "file-handles.txt";
  private static final Set<String> PATHS = DataTable.set(FileHandles.class, TABLE, "paths");
  private static final Set<String> WRAPPERS = DataTable.set(FileHandles.class, TABLE, "wrappers");
  private static final Set<String> RESOURCES = DataTable.set(FileHandles.class, TABLE, "resources");
  private static final Set<String> CONVERSIONS =
      DataTable.set(FileHandles.class, TABLE, "conversions");
  private static final Set<String> TYPES =
      Stream.of(PATHS, WRAPPERS, RESOURCES)
          .flatMap(Set::stream)
          .filter(call -> call.contains("."))
          .map(call -> call.substring(0, call.lastIndexOf('.')))
          .collect(Collectors.toUnmodifiableSet());

  /** A file in an unknown folder, or of any name, need not be one of the repository. */
  private static final Pattern NAMED_PATTERN =
      Pattern.compile("(?!\\*)(?:.*/)?(?!\\*+\\.\\w+$)[^/]+\\.\\w+");

  FileHandles() {}

  @Override
  public Optional<AbstractValue> call(Invocation call) {
    String method = call.method();
    if (call.arguments().isEmpty()) {
      return call.receiver()
          .filter(any -> CONVERSIONS.contains(method) && call.receiverAttribute(NAME).isPresent());
    }
    String callee =
        call.receiver().isEmpty() && TYPES.contains(call.typeName())
            ? call.typeName() + "." + method
            : method;
    if (RESOURCES.contains(callee)) {
      return opened(call, true);
    } else if (PATHS.contains(callee) && call.arguments().size() > 1) {
      return joined(call.arguments(), call).or(() -> opened(call, false));
    } else if (PATHS.contains(callee) || WRAPPERS.contains(callee)) {
      return opened(call, isOnClassPath(call.argumentOrOpaque(0), call));
    }
    return method.equals("resolve")
        ? call.receiverAttribute(NAME)
            .flatMap(folder -> joined(List.of(folder, call.argumentOrOpaque(0)), call))
        : Optional.empty();
  }

  @Override
  public Optional<AbstractValue> constant(String typeName, String field, Site site) {
    return typeName.equals("java.io.File") && field.equals("separator")
        ? Optional.of(AbstractValue.known("/", site))
        : Optional.empty();
  }

  @Override
  public boolean knowsType(String qualifiedName) {
    return TYPES.contains(qualifiedName);
  }

  /** Returns the name of the file that a text, a {@code File} or a stream stands for. */
  public static Optional<AbstractValue> nameOf(AbstractValue source, Invocation call) {
    if (source.text().isPresent()) {
      return Optional.of(source);
    }
    return call.state()
        .attribute(source, NAME)
        .or(() ->
            inWorkingDirectory(source.asValue())
                .or(() -> patternOf(source.asValue()))
                .map(name -> AbstractValue.known(name, call.site())));
  }

  /** Returns whether {@code source} stands for a resource. */
  public static boolean isOnClassPath(AbstractValue source, Invocation call) {
    return call.state().attribute(source, ON_CLASS_PATH).isPresent();
  }

  /** Returns {@code consumer-*.properties} for a name with an unknown region in it. */
  private static Optional<String> patternOf(Value path) {
    return path instanceof Value.Composite composite
        ? Optional.of(
                composite.parts().stream()
                    .map(part -> part.text().orElse("*"))
                    .collect(Collectors.joining()))
            .filter(NAMED_PATTERN.asMatchPredicate())
        : Optional.empty();
  }

  private static Optional<String> inWorkingDirectory(Value path) {
    List<Value> parts =
        path instanceof Value.Composite composite ? composite.parts() : List.of(path);
    return parts.get(0) instanceof Value.External start && start.name().equals("user.dir")
        ? concatenated(parts.stream().skip(1).map(Value::text).toList(), "").map(rest -> "." + rest)
        : Optional.empty();
  }

  private static Optional<AbstractValue> opened(Invocation call, boolean onClassPath) {
    return nameOf(call.argumentOrOpaque(0), call)
        .map(name ->
            call.newObject(
                STREAM,
                onClassPath ? Map.of(NAME, name, ON_CLASS_PATH, name) : Map.of(NAME, name)));
  }

  private static Optional<AbstractValue> joined(List<AbstractValue> parts, Invocation call) {
    return concatenated(
            parts.stream().map(part -> nameOf(part, call).flatMap(AbstractValue::text)).toList(),
            "/")
        .map(name -> call.newObject(STREAM, Map.of(NAME, AbstractValue.known(name, call.site()))));
  }

  private static Optional<String> concatenated(List<Optional<String>> parts, String separator) {
    return parts.stream().allMatch(Optional::isPresent)
        ? Optional.of(
            parts.stream().flatMap(Optional::stream).collect(Collectors.joining(separator)))
        : Optional.empty();
  }
}
