package dev.eoslint.analyzer.dialect.settings;

import dev.eoslint.analyzer.dialect.inject.Execution;
import dev.eoslint.analyzer.dialect.spi.ModuleContext;
import dev.eoslint.analyzer.engine.interpreter.FunctionRoots;
import dev.eoslint.analyzer.engine.interpreter.Interpreter;
import dev.eoslint.analyzer.engine.query.CalledNames;
import dev.eoslint.analyzer.engine.query.FixedSuppliers;
import dev.eoslint.analyzer.engine.state.ConfigMap;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.facts.ConfigView;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.model.Setting;
import dev.eoslint.analyzer.source.SourceFile;
import dev.eoslint.analyzer.symbols.ConstantTexts;
import dev.eoslint.analyzer.symbols.JavaProject;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Runs the code that only fills a map with settings, and so is no entry point, to see what the map
 * holds.
 */
record SettingsMaps(ModuleContext module, Interpreter interpreter) {

  private static final List<String> WORDS =
      List.of(
          "transactional.id",
          "TRANSACTIONAL_ID_CONFIG",
          "enable.auto.commit",
          "ENABLE_AUTO_COMMIT_CONFIG",
          "isolation.level",
          "ISOLATION_LEVEL_CONFIG",
          "group.id",
          "GROUP_ID_CONFIG");

  private static final Set<String> MAPS =
      Set.of("Map", "HashMap", "LinkedHashMap", "TreeMap", "ImmutableMap", "Properties");

  List<UnusedSettings> in(Predicate<SourceFile> own) {
    JavaProject project = module.project();
    if (!canMatter()) {
      return List.of();
    }
    List<TypeSymbol> types =
        project.matteringContaining(WORDS).stream()
            .filter(own)
            .flatMap(file -> Stream.concat(Stream.of(file), usersOfKeysIn(file).filter(own)))
            .distinct()
            .flatMap(file -> project.typesIn(file).stream())
            .toList();
    List<ConfigMap> maps = new ArrayList<>();
    for (TypeSymbol type : types) {
      maps.addAll(inFields(type));
    }
    for (MethodSymbol method : outermost(types)) {
      State state = new State();
      module.facts().startExecution(Optional.empty());
      interpreter.runGuarded(method, () -> new FunctionRoots(interpreter).obtain(method, state));
      maps.addAll(mapsIn(state));
    }
    return finished(maps).stream().flatMap(SettingsMaps::clientsOf).toList();
  }

  /** Code that takes its keys from a class of constants need not name Kafka at all. */
  private Stream<SourceFile> usersOfKeysIn(SourceFile file) {
    JavaProject project = module.project();
    return project.typesIn(file).stream()
        .flatMap(type -> {
          List<String> keys =
              type.declaration().fields().stream()
                  .filter(it ->
                      it.initialiser()
                          .flatMap(value -> ConstantTexts.of(value, type))
                          .filter(WORDS::contains)
                          .isPresent())
                  .map(Variable::name)
                  .toList();
          return keys.isEmpty()
              ? Stream.empty()
              : project.filesReferringTo(type, project.sources().perhapsContaining(keys)).stream();
        });
  }

  /** Spares the work where there are no transactions, or where the clients are known anyway. */
  private boolean canMatter() {
    ClientUse use = ClientUse.of(module.facts());
    boolean transactional =
        !module.facts().scopes().isEmpty()
            || !module
                .project()
                .matteringContaining(
                    List.of(UnusedSettings.TRANSACTIONAL_ID, "TRANSACTIONAL_ID_CONFIG"))
                .isEmpty();
    return transactional && (use.users().isEmpty() || use.openUsers().size() == 1);
  }

  private List<ConfigMap> inFields(TypeSymbol type) {
    List<Variable> fields =
        type.declaration().fields().stream()
            .filter(field ->
                MAPS.contains(
                    FixedSuppliers.typeBehind(new TypeSymbol.FieldSymbol(type, field))
                        .simpleName()))
            .toList();
    if (fields.isEmpty() || createsClients(CalledNames.in(type.declaration()))) {
      return List.of();
    }
    module.facts().startExecution(Optional.empty());
    Execution at = Execution.start(type, interpreter.engine());
    for (Variable field : fields) {
      if (field.isStatic() || type.isInterface()) {
        new FunctionRoots(interpreter)
            .initialize(new TypeSymbol.FieldSymbol(type, field), at.state());
      } else {
        at.engine().singleton(type, at.state());
      }
    }
    return mapsIn(at.state());
  }

  /** A method that another of them calls shows only a part of the settings. */
  private List<MethodSymbol> outermost(List<TypeSymbol> types) {
    List<MethodSymbol> methods =
        types.stream().flatMap(type -> type.declaredMethods(SettingsMaps::fillsMap)).toList();
    Set<String> called =
        methods.stream()
            .flatMap(method ->
                CalledNames.in(method.declaration()).stream()
                    .filter(name -> !name.equals(CalledNames.of(method))))
            .collect(Collectors.toSet());
    return methods.stream()
        .filter(method ->
            !called.contains(CalledNames.of(method))
                && !interpreter.enteredMethods().contains(method)
                && interpreter.mayRun(method)
                && !createsClients(CalledNames.in(method.declaration())))
        .toList();
  }

  static boolean returnsMap(Method method) {
    return MAPS.contains(method.returnType().simpleName());
  }

  private static boolean fillsMap(Method method) {
    Set<String> calls = CalledNames.in(method);
    return method.body().isPresent()
        && !method.isConstructor()
        && (returnsMap(method)
            || !Collections.disjoint(calls, Set.of("put", "setProperty", "of", "ofEntries")));
  }

  /** Code that creates a client has run as an entry point, unless it is dead. */
  private static boolean createsClients(Set<String> calls) {
    return Stream.of(
            "KafkaProducer",
            "KafkaConsumer",
            "DefaultKafkaProducerFactory",
            "DefaultKafkaConsumerFactory")
        .map(CalledNames::ofCreation)
        .anyMatch(calls::contains);
  }

  private static List<ConfigMap> mapsIn(State state) {
    return state.objectIds().stream()
        .sorted()
        .flatMap(id -> state.object(id, ConfigMap.class).stream())
        .filter(map ->
            !UnusedSettings.rolesOf(ConfigView.settings(map), /* aboutKafka= */ true).isEmpty())
        .toList();
  }

  /** Leaves out the common settings that another map has copied and completed. */
  private static List<ConfigMap> finished(List<ConfigMap> maps) {
    List<ConfigMap> finished = new ArrayList<>();
    for (ConfigMap map : maps) {
      finished.removeIf(earlier -> isBaseOf(earlier, map));
      if (finished.stream().noneMatch(earlier -> isBaseOf(map, earlier))) {
        finished.add(map);
      }
    }
    return finished;
  }

  private static boolean isBaseOf(ConfigMap base, ConfigMap copy) {
    return copy.entries().keySet().containsAll(base.entries().keySet())
        && ConfigView.settings(base).stream()
            .anyMatch(own ->
                ConfigView.setting(copy, own.key())
                    .filter(copied -> Layers.isSame(own, copied))
                    .isPresent());
  }

  private static Stream<UnusedSettings> clientsOf(ConfigMap map) {
    List<Setting> settings = ConfigView.settings(map);
    return UnusedSettings.rolesOf(settings, /* aboutKafka= */ true).stream()
        .map(role ->
            new UnusedSettings(
                map.beginning().orElse(settings.get(0).site()),
                ConfigView.of(role, map, List.of())
                    .withUnreadSource("the code that uses these settings"),
                false));
  }
}
