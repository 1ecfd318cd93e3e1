package dev.eoslint.analyzer.engine.jdk;

import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
import dev.eoslint.analyzer.engine.state.ConfigMap;
import dev.eoslint.analyzer.model.UnseenInput;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * Models {@code Properties.load} and the library helpers that call it. If the file is in the
 * analyzed repository, its entries are put into the abstract map; otherwise the map becomes
 * incomplete.
 */
record PropertiesLoading(ResourceFiles resources) implements LibrarySemantics {
  private static final String KAFKA = "org.apache.kafka.common.utils.Utils";
  private static final String SPRING = "org.springframework.core.io.support.PropertiesLoaderUtils";
  private static final String BUNDLE = "java.util.ResourceBundle";
  private static final Set<String> EXISTENCE_TESTS =
      Set.of("canRead", "exists", "isFile", "isReadable", "isRegularFile");
  private static final String CONTENT = "content of the bundle";

  @Override
  public Optional<AbstractValue> call(Invocation call) {
    if (call.method().equals("load") || call.method().equals("loadFromXML")) {
      return call.receiver().flatMap(target -> loadInto(target, 0, call));
    } else if (EXISTENCE_TESTS.contains(call.method())) {
      return call.receiver()
          .or(() -> call.argument(0))
          .filter(handle -> handle.text().isEmpty())
          .flatMap(handle -> file(handle, call))
          .map(found -> AbstractValue.known("true", call.site()));
    } else if (call.calls(SPRING, "fillProperties")) {
      return loadInto(call.argumentOrOpaque(0), 1, call);
    } else if (call.calls(SPRING, "loadProperties")
        || (call.calls(KAFKA, "loadProps") && call.arguments().size() == 1)) {
      return Optional.of(made(file(call.argumentOrOpaque(0), call), call));
    } else if (call.calls(SPRING, "loadAllProperties")) {
      return Optional.of(made(resource(name -> name, call), call));
    } else if (call.calls(BUNDLE, "getBundle") && call.arguments().size() == 1) {
      return resource(name -> name.replace('.', '/') + ".properties", call)
          .map(content -> call.newObject(BUNDLE, Map.of(CONTENT, call.state().reference(content))));
    } else if (call.calls(BUNDLE, "getString")) {
      return call.receiverAttribute(CONTENT)
          .flatMap(content -> ConfigMap.of(content, call.state()))
          .flatMap(content -> call.argumentOrOpaque(0).text().map(content.entries()::get))
          .map(ConfigMap.Entry::value);
    }
    return Optional.empty();
  }

  @Override
  public boolean knowsType(String qualifiedName) {
    return qualifiedName.equals(KAFKA)
        || qualifiedName.equals(SPRING)
        || qualifiedName.equals(BUNDLE);
  }

  /** What is set after the load counts even if the file is not known. */
  private static AbstractValue made(Optional<ConfigMap> file, Invocation call) {
    return call.state()
        .reference(file.orElseGet(() -> unread(ConfigMap.empty(), call)).beginningAt(call.site()));
  }

  private Optional<AbstractValue> loadInto(AbstractValue target, int source, Invocation call) {
    Optional<ConfigMap> map = call.state().object(target, ConfigMap.class);
    if (map.isEmpty()) {
      return Optional.empty();
    }
    ConfigMap loaded =
        file(call.argumentOrOpaque(source), call)
            .map(map.get()::withAll)
            .orElseGet(() -> unread(map.get(), call));
    target.references().forEach(id -> call.state().update(id, loaded));
    return Optional.of(AbstractValue.opaque());
  }

  private static ConfigMap unread(ConfigMap before, Invocation load) {
    return before.overwritten().lostAt(UnseenInput.at(load.site()), before);
  }

  private Optional<ConfigMap> file(AbstractValue source, Invocation call) {
    String scheme = FileHandles.isOnClassPath(source, call) ? ResourceFiles.CLASS_PATH : "";
    return FileHandles.nameOf(source, call)
        .flatMap(AbstractValue::text)
        .flatMap(name ->
            resources.properties(name.contains(":") ? name : scheme + name, call.site().file()));
  }

  private Optional<ConfigMap> resource(UnaryOperator<String> fileName, Invocation call) {
    return call.argumentOrOpaque(0)
        .text()
        .map(fileName)
        .flatMap(name -> resources.properties(ResourceFiles.CLASS_PATH + name, call.site().file()));
  }
}
