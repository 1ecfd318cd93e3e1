package dev.eoslint.analyzer.dialect.effect.http;

import dev.eoslint.analyzer.config.ConfigDocument;
import dev.eoslint.analyzer.config.ConfigReaders;
import dev.eoslint.analyzer.dialect.effect.call.OperationName;
import dev.eoslint.analyzer.dialect.effect.idempotency.IdempotencyNames;
import dev.eoslint.analyzer.dialect.spi.TextParser;
import dev.eoslint.analyzer.source.Deferred;
import dev.eoslint.analyzer.source.FileKind;
import dev.eoslint.analyzer.symbols.JavaProject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The OpenAPI and Swagger files of a project, which describe the clients that its build generates.
 */
@TextParser
final class Specifications {

  private static final Pattern DECLARATION =
      Pattern.compile("(?m)(^|\")(openapi|swagger)\"?\\s*:\\s*[\"']?[23]");

  private static final Pattern OPERATION =
      Pattern.compile(
          "paths\\W*?(/.*?)]?\\.(get|head|post|put|patch|delete)\\.(operationId|responses\\b.*)");

  /** What generators append to the name of an operation for its variants. */
  private static final Pattern VARIANT = Pattern.compile("(WithHttpInfo|WithResponseSpec|Async)+$");

  private final JavaProject project;
  private final Deferred<Map<String, Set<ApiOperation>>> byName = new Deferred<>(this::read);

  Specifications(JavaProject project) {
    this.project = project;
  }

  /** Returns the operation that a method of this name calls, if all specifications agree on it. */
  Optional<ApiOperation> operation(String method) {
    Set<ApiOperation> found =
        byName.get().getOrDefault(plain(VARIANT.matcher(method).replaceFirst("")), Set.of());
    boolean agree =
        found.stream()
                .map(each -> List.of(each.verb(), each.keyHeader(), each.keyField()))
                .distinct()
                .count()
            == 1;
    return found.stream().filter(each -> agree).findFirst();
  }

  private Map<String, Set<ApiOperation>> read() {
    Map<String, Set<ApiOperation>> all = new HashMap<>();
    Stream.of(FileKind.YAML, FileKind.JSON)
        .flatMap(kind -> project.sources().files(kind).stream())
        .filter(file -> DECLARATION.matcher(project.contentOf(file)).find())
        .flatMap(file -> ConfigReaders.read(file, project.sources().text(file)).stream())
        .flatMap(file -> file.documents().stream())
        .forEach(document -> read(document, all));
    return all;
  }

  private static void read(ConfigDocument document, Map<String, Set<ApiOperation>> all) {
    NavigableMap<String, String> values = new TreeMap<>();
    document.entries().forEach(entry -> values.put(entry.key(), entry.value()));
    for (String key : values.keySet()) {
      Matcher operation = OPERATION.matcher(key);
      if (operation.matches()) {
        String prefix = key.substring(0, operation.end(2));
        String path = operation.group(1);
        // Without an id, generators name an operation after its path and verb.
        String name = values.getOrDefault(prefix + ".operationId", path + operation.group(2));
        all.computeIfAbsent(plain(name), first -> new LinkedHashSet<>())
            .add(described(operation.group(2).toUpperCase(Locale.ROOT), path, prefix, values));
      }
    }
  }

  /**
   * Generated methods take the required parameters first, and the body as the last of its group.
   */
  private static ApiOperation described(
      String verb, String path, String operation, NavigableMap<String, String> values) {
    List<String> parameters = new ArrayList<>();
    for (String owner : List.of(operation.substring(0, operation.lastIndexOf('.')), operation)) {
      for (int index = 0; !below(owner + ".parameters[" + index + "]", values).isEmpty(); index++) {
        parameters.add(resolved(owner + ".parameters[" + index + "]", values));
      }
    }
    String body = resolved(operation + ".requestBody", values);
    parameters.add(body);
    parameters.sort(
        Comparator.comparing(parameter -> !"true".equals(values.get(parameter + ".required"))));
    for (int index = 0; index < parameters.size(); index++) {
      // A reference to another file shows nothing but its own name.
      String name =
          values.getOrDefault(
              parameters.get(index) + ".name",
              values.getOrDefault(parameters.get(index) + ".$ref", ""));
      if (IdempotencyNames.isKeyHeader(name)) {
        return new ApiOperation(
            verb, path, Optional.of(new ApiOperation.KeyHeader(name, index)), Optional.empty());
      }
    }
    return new ApiOperation(
        verb,
        path,
        Optional.empty(),
        keyField(body, values)
            .map(name -> new ApiOperation.KeyField(name, parameters.indexOf(body))));
  }

  private static Optional<String> keyField(String body, NavigableMap<String, String> values) {
    Stream<String> schemas =
        below(body, values).keySet().stream()
            .filter(key -> key.endsWith(".$ref"))
            .map(key -> resolved(key.substring(0, key.lastIndexOf('.')), values));
    return Stream.concat(Stream.of(body), schemas)
        .flatMap(schema ->
            below(schema, values).keySet().stream().map(key -> key.substring(schema.length())))
        .flatMap(key -> Stream.of(key.split("\\.", -1)))
        .filter(IdempotencyNames::isKeyField)
        .findFirst();
  }

  private static Map<String, String> below(String key, NavigableMap<String, String> values) {
    return values.subMap(key + ".", key + "/");
  }

  private static String resolved(String key, Map<String, String> values) {
    String reference = values.getOrDefault(key + ".$ref", "");
    return reference.startsWith("#/") ? reference.substring(2).replace('/', '.') : key;
  }

  private static String plain(String name) {
    return String.join("", OperationName.of(name).words());
  }
}
