package dev.eoslint.analyzer.environment;

import dev.eoslint.analyzer.config.ConfigDocument;
import dev.eoslint.analyzer.config.ConfigEntry;
import dev.eoslint.analyzer.config.ConfigFile;
import dev.eoslint.analyzer.config.placeholder.Alternatives;
import dev.eoslint.analyzer.config.spring.SpringEnvironment;
import dev.eoslint.analyzer.ir.Annotation;
import dev.eoslint.analyzer.ir.AnnotationMembers;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.FileKind;
import dev.eoslint.analyzer.source.SourceFile;
import dev.eoslint.analyzer.symbols.ConstantTexts;
import dev.eoslint.analyzer.symbols.JavaProject;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The property sources that the code of a Spring application adds to its environment.
 *
 * <p>Source: {@code PropertySourceProcessor} of the Spring Framework.
 *
 * @param documents what {@code @PropertySource} names, from the lowest to the highest precedence
 * @param complete whether the code adds no others
 */
record PropertySources(List<ConfigDocument> documents, boolean complete) {

  static final PropertySources NONE = new PropertySources(List.of(), true);

  private static final String WORD = "PropertySource";
  private static final Pattern ANNOTATION =
      Pattern.compile("(?:@|annotation\\.)PropertySources?\\b");
  private static final Pattern ON_CLASS_PATH =
      Pattern.compile("(?:classpath\\*?:)?(?:\\.?/)?([\\w./-]+)");

  private static final List<String> OTHER_SOURCES =
      List.of("EnvironmentPostProcessor", "setDefaultProperties");

  /** What adds to an environment, in a file that names its sources. Other code only reads them. */
  private static final Pattern ADDITION =
      Pattern.compile(
          "(?:\\.|::)(?:add(?:First|Last|Before|After|OrMerge|PropertySource)|merge|replace|set(?:Default)?Propert|setLocation)"
              + "|get(?:Source|SystemProperties)\\(\\)(?s:.{0,400}?)(?:\\.|::)put"
              + "|PropertySourceLocator|PropertySourceLoader\\s*\\{|ConfigDataLoader|@\\w+PropertySource|extends\\s+\\w*PropertySource"
              + "|[(,]\\s*(?:env(?:ironment)?|[\\w.]*[sS]ources(?:\\(\\))?)\\s*[,)]");

  /**
   * Finds the sources.
   *
   * @param deployed whether a file is part of the application, and not of another service
   * @param resource reads a resource of the class path by its name
   */
  static PropertySources of(
      JavaProject project,
      JarClasses jarClasses,
      Predicate<SourceFile> deployed,
      Function<String, Optional<ConfigFile>> resource) {
    PropertySources all =
        new PropertySources(
            List.of(),
            !new StartupProperties(project).mayHaveDefaultsForKafka()
                && OTHER_SOURCES.stream()
                    .allMatch(word ->
                        project.filesContaining(word).stream()
                            .noneMatch(file ->
                                mayConcernKafka(file, project)
                                    && ADDITION.matcher(project.contentOf(file)).find())));
    for (SourceFile file : project.filesContaining(WORD)) {
      boolean completeBefore = all.complete();
      String text = project.contentOf(file);
      if (!deployed.test(file)
          || (ANNOTATION.matcher(text).replaceAll("").contains(WORD)
              && ADDITION.matcher(text).find())) {
        all = all.incomplete();
      }
      if (deployed.test(file) && ANNOTATION.matcher(text).find()) {
        for (TypeSymbol type : project.typesIn(file)) {
          Optional<Boolean> active =
              file.isInLibrary() ? jarClasses.isRegistered(type) : ofSources(type, jarClasses);
          if (active.orElse(true)) {
            all = all.beside(ofClass(type, active.isEmpty(), resource));
          }
        }
      }
      if (!mayConcernKafka(file, project)) {
        all = new PropertySources(all.documents(), completeBefore);
      }
    }
    return all;
  }

  /** A library that says nothing about Kafka is taken to add no unseen settings for it. */
  private static boolean mayConcernKafka(SourceFile file, JavaProject project) {
    Optional<String> library = Site.libraryOf(file.path());
    return library.isEmpty()
        || project.filesContaining("kafka").contains(file)
        || project.sources().files().stream()
            .anyMatch(other -> other.matters() && Site.libraryOf(other.path()).equals(library));
  }

  /** Returns that a class in the sources applies, unless it has a condition that may not hold. */
  private static Optional<Boolean> ofSources(TypeSymbol type, JarClasses classes) {
    boolean conditional =
        type.declaration().annotations().stream()
            .map(Annotation::simpleName)
            .anyMatch(name -> name.equals("Profile") || name.startsWith("Conditional"));
    return conditional && !classes.meetsConditions(type) ? Optional.empty() : Optional.of(true);
  }

  private static PropertySources ofClass(
      TypeSymbol type, boolean conditional, Function<String, Optional<ConfigFile>> resource) {
    List<Annotation> annotations = type.declaration().annotations();
    List<ConfigDocument> documents = new ArrayList<>();
    boolean complete = true;
    for (Annotation annotation : annotations) {
      if (annotation.simpleName().equals(WORD) || annotation.simpleName().equals(WORD + "s")) {
        for (Optional<String> name : names(annotation.members(), type).toList()) {
          Optional<ConfigFile> file = name.filter(any -> !conditional).flatMap(resource);
          file.ifPresent(content -> documents.addAll(content.documents()));
          complete &= file.filter(ConfigFile::complete).isPresent();
        }
      }
    }
    return new PropertySources(documents, complete);
  }

  /** Returns the resources of an annotation, and nothing for each one that cannot be read. */
  private static Stream<Optional<String>> names(Map<String, Expression> members, TypeSymbol scope) {
    // Without a factory, Spring reads every file as properties.
    Predicate<String> readable =
        name -> FileKind.PROPERTIES.isOf(name) || members.containsKey("factory");
    return Optional.ofNullable(members.get("value")).stream()
        .flatMap(value ->
            value instanceof Expression.ArrayCreation array
                ? array.elements().stream()
                : Stream.of(value))
        .flatMap(element ->
            element instanceof Expression.Creation nested
                ? names(AnnotationMembers.annotation(nested).members(), scope)
                : Stream.of(resourceName(element, scope))
                    // Boot loads its own YAML files anyway, and ranks them higher.
                    .filter(name ->
                        name.filter(readable.negate().and(SpringEnvironment::reads)).isEmpty())
                    .map(name -> name.filter(readable)));
  }

  private static Optional<String> resourceName(Expression location, TypeSymbol scope) {
    return ConstantTexts.of(location, scope)
        .map(ON_CLASS_PATH::matcher)
        .filter(Matcher::matches)
        .map(name -> name.group(1));
  }

  private PropertySources incomplete() {
    return new PropertySources(documents, false);
  }

  /** The order of two classes is that of a scan, so a key on which they differ has either value. */
  private PropertySources beside(PropertySources other) {
    Map<String, String> values = values();
    Map<String, String> disputed = new HashMap<>();
    other
        .values()
        .forEach((key, value) -> {
          String rival = values.getOrDefault(key, value);
          if (!rival.equals(value)) {
            disputed.put(key, Alternatives.either(value, rival));
          }
        });
    return new PropertySources(
        Stream.concat(documents.stream(), other.documents.stream())
            .map(document ->
                document.map(
                    entry -> entry.withValue(disputed.getOrDefault(entry.key(), entry.value()))))
            .toList(),
        complete && other.complete);
  }

  private Map<String, String> values() {
    return documents.stream()
        .flatMap(document -> document.entries().stream())
        .collect(Collectors.toMap(ConfigEntry::key, ConfigEntry::value, (first, last) -> last));
  }
}
