package dev.eoslint.analyzer.dialect.spring.bean;

import dev.eoslint.analyzer.dialect.inject.AnnotationValue;
import dev.eoslint.analyzer.dialect.spi.ModuleContext;
import dev.eoslint.analyzer.dialect.spring.bean.BeanConditions.Match;
import dev.eoslint.analyzer.engine.query.CalledNames;
import dev.eoslint.analyzer.ir.Annotation;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.knowledge.names.BeanProperties;
import dev.eoslint.analyzer.knowledge.names.Guess;
import dev.eoslint.analyzer.library.ClassPath;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.Deferred;
import dev.eoslint.analyzer.source.SourceFile;
import dev.eoslint.analyzer.symbols.JavaProject;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The bean definitions of the application and of the modules that it depends on.
 *
 * <p>Source: {@code DefaultListableBeanFactory} of the Spring Framework.
 */
public final class SpringBeans {

  private static final String BEAN = "org.springframework.context.annotation.Bean";

  private static final Set<String> QUALIFIERS = Set.of("Qualifier", "Named", "Resource");

  private static final Set<String> STEREOTYPES =
      Set.of("Component", "Service", "Repository", "Named");

  private final JavaProject project;
  private final ClassPath classPath;
  private final ComponentScan componentScan;
  private final XmlBeans xml;
  private final Map<TypeSymbol, Optional<MethodSymbol>> makers = new HashMap<>();
  private final Map<TypeSymbol, List<TypeSymbol>> heirs = new HashMap<>();
  private final BootApplications applications;
  private final Activation activation;

  /** The bean methods on the class path, whichever application registers them. */
  private final Deferred<List<Bean>> declared;

  private final Deferred<List<Bean>> beans;
  private final Predicate<TypeSymbol> isVisible;
  private final Map<Set<TypeSymbol>, SpringBeans> views;

  public SpringBeans(ModuleContext module) {
    this.project = module.project();
    this.classPath = module.classPath();
    this.xml = new XmlBeans(module.project());
    this.componentScan = new ComponentScan(module);
    BootApplications boot = new BootApplications(module);
    this.applications = boot;
    this.activation = new Activation(module, this);
    this.views = new HashMap<>();
    this.declared = new Deferred<>(this::scan);
    this.isVisible = type -> !boot.leaveOut(type);
    this.beans = new Deferred<>(this::visible);
  }

  private SpringBeans(SpringBeans all, Predicate<TypeSymbol> isVisible) {
    this.project = all.project;
    this.classPath = all.classPath;
    this.xml = all.xml;
    this.componentScan = all.componentScan;
    this.applications = all.applications;
    this.activation = all.activation;
    this.views = all.views;
    this.declared = all.declared;
    this.isVisible = isVisible;
    this.beans = new Deferred<>(this::visible);
  }

  private List<Bean> visible() {
    return declared.get().stream()
        .filter(
            bean -> isVisible.test(bean.method().owner()) && !activation.excludes(bean.method()))
        .toList();
  }

  public Activation activation() {
    return activation;
  }

  /** Returns the Boot applications of the module. */
  public BootApplications applications() {
    return applications;
  }

  /** Returns the beans that {@code user} can get. A class of no application can get all. */
  public SpringBeans seenBy(TypeSymbol user) {
    return in(applications.running(user));
  }

  /** Returns the beans of each application, or all beans if no application is known. */
  public Stream<SpringBeans> perApplication() {
    return applications.all().isEmpty()
        ? Stream.of(this)
        : applications.all().stream().map(application -> in(Set.of(application)));
  }

  private SpringBeans in(Set<TypeSymbol> some) {
    return views.computeIfAbsent(
        some,
        any ->
            new SpringBeans(
                this,
                type ->
                    some.isEmpty() || !Collections.disjoint(some, applications.registering(type))));
  }

  /** Returns whether {@code user} runs in several applications whose Kafka beans differ. */
  public boolean differFor(TypeSymbol user) {
    Set<TypeSymbol> running = applications.running(user);
    return seenBy(user).matching(bean -> SpringTypes.isKnown(bean.type().name())).stream()
        .anyMatch(bean -> !applications.registering(bean.method().owner()).containsAll(running));
  }

  /** Returns those of {@link Components#heirsOf} that an application may register. */
  public List<TypeSymbol> heirsOf(TypeSymbol type) {
    return heirs.computeIfAbsent(
        type,
        base ->
            Components.heirsOf(base).stream()
                .filter(heir -> !applications.leaveOut(heir) && componentScan.mayInclude(heir))
                .toList());
  }

  /** Returns the bean methods that create a {@code type}, whether or not their conditions hold. */
  Stream<MethodSymbol> declaredMakersOf(TypeSymbol type) {
    return declared.get().stream()
        .filter(bean -> isDeclaredAs(bean, type) && bean.creates(type))
        .map(Bean::method);
  }

  boolean hasMakerOf(TypeSymbol type) {
    return beans.get().stream().anyMatch(bean -> bean.creates(type) && isDeclaredAs(bean, type));
  }

  /** Returns whether a scan, an import or a bean method may make a bean of a shared class. */
  boolean mayRegister(TypeSymbol type) {
    return (Components.mayInclude(type)
            && componentScan.mayInclude(type)
            && !applications.leaveOut(type))
        || makerOf(type).isPresent();
  }

  /** Returns whether every application registers {@code type}. */
  boolean isEverywhere(TypeSymbol type) {
    return applications.registering(type).containsAll(applications.all());
  }

  boolean isDefinedBy(MethodSymbol method) {
    return beans.get().stream().anyMatch(bean -> bean.method().equals(method));
  }

  /**
   * A bean method.
   *
   * @param type its declared return type
   * @param names the names of the bean; empty if they are constants of a library
   * @param isConditional whether a profile or another condition leaves its existence open
   */
  public record Bean(
      MethodSymbol method, JavaType type, List<String> names, boolean isConditional) {

    public Site site() {
      return method.declaration().nameSite();
    }

    public boolean isPrimary() {
      return isAnnotated("Primary");
    }

    private Optional<Bean> under(Match match) {
      return match == Match.NO
          ? Optional.empty()
          : Optional.of(new Bean(method, type, names, match == Match.MAYBE));
    }

    boolean answersTo(String qualifier) {
      return names.contains(qualifier)
          || qualifier(method.declaration().annotations(), method.owner())
              .flatMap(AnnotationValue::text)
              .filter(qualifier::equals)
              .isPresent();
    }

    /** Returns the classes of the project that its method creates, anonymous ones included. */
    Stream<TypeSymbol> createdTypes() {
      TypeSymbol owner = method.owner();
      return method
          .find(Expression.Creation.class)
          .flatMap(made ->
              made.body().map(owner::inner).or(() -> owner.resolve(made.type()).symbol()).stream());
    }

    private boolean creates(TypeSymbol type) {
      return CalledNames.in(method.declaration())
          .contains(CalledNames.ofCreation(type.declaration().name()));
    }

    private BeanType genericType() {
      return BeanType.of(method.declaration().returnType(), method.owner());
    }

    private boolean isAnnotated(String simpleName) {
      return method.declaration().hasAnnotation(simpleName);
    }
  }

  private List<Bean> scan() {
    List<Bean> found = new ArrayList<>();
    // Serializers and other libraries speak of beans too, and are not decompiled for that.
    Predicate<SourceFile> usesSpring =
        project.sources().perhapsContaining(List.of("springframework"));
    for (TypeSymbol type :
        typesIn(
            project.filesContaining("Bean").stream()
                .filter(file -> !file.isInLibrary() || usesSpring.test(file)))) {
      for (Method method : type.declaration().methods()) {
        Annotations.find(method.annotations(), BEAN, type)
            .map(annotation -> bean(type, method, annotation))
            .flatMap(bean ->
                bean.site().library().isEmpty()
                    ? Optional.of(bean)
                    : bean.under(componentScan.match(bean.method())))
            .stream()
            .flatMap(SpringBeans::asOverridden)
            .forEach(found::add);
      }
    }
    BackingOff onBeans =
        new BackingOff(found, classPath, this::components, componentScan::isAutoConfigured);
    return found.stream()
        .flatMap(bean ->
            (bean.site().library().isEmpty()
                    ? Optional.of(bean)
                    : bean.under(
                        onBeans.of(bean).and(bean.isConditional() ? Match.MAYBE : Match.YES)))
                .stream())
        .toList();
  }

  /**
   * An override takes the place of a bean method. One that repeats {@code @Bean} is found itself.
   */
  private static Stream<Bean> asOverridden(Bean bean) {
    return Components.implementationsOf(bean.method()).stream()
        .filter(
            method -> method.equals(bean.method()) || !method.declaration().hasAnnotation("Bean"))
        .map(method -> new Bean(method, bean.type(), bean.names(), bean.isConditional()));
  }

  private static Bean bean(TypeSymbol type, Method method, Annotation annotation) {
    List<String> names =
        AnnotationValue.of(annotation, "value", type)
            .or(() -> AnnotationValue.of(annotation, "name", type))
            .map(value -> value.elements().stream().flatMap(name -> name.text().stream()).toList())
            .orElseGet(() -> List.of(method.name()));
    MethodSymbol maker = new MethodSymbol(type, method);
    return new Bean(
        maker, type.resolve(method.returnType()), names, ConditionalBeans.isConditional(maker));
  }

  /** Returns the types of the files that contain {@code word}. */
  public List<TypeSymbol> typesMentioning(String word) {
    return typesIn(project.filesContaining(word).stream());
  }

  private List<TypeSymbol> typesIn(Stream<SourceFile> files) {
    return files
        .flatMap(file -> project.typesIn(file).stream())
        .filter(componentScan::mayInclude)
        .toList();
  }

  /**
   * Returns whether any Java file contains one of {@code words}, other than one of a jar that is
   * not registered.
   */
  public boolean mentions(String... words) {
    return Stream.of(words)
        .flatMap(word -> project.filesContaining(word).stream())
        .anyMatch(file ->
            !file.isInLibrary()
                || project.typesIn(file).stream().anyMatch(componentScan::mayInclude));
  }

  /**
   * Returns whether the application's own code names Boot's configuration for Kafka, as it does to
   * exclude it.
   */
  public boolean mayExcludeBoot() {
    return project.filesContaining("KafkaAutoConfiguration").stream()
        .anyMatch(file -> !file.isInLibrary());
  }

  /** Returns the definitions in XML, which are not among these beans. */
  public XmlBeans xml() {
    return xml;
  }

  /** Returns an imported configuration that is named for Kafka and whose code is not read. */
  public Optional<String> unreadKafkaImport() {
    return componentScan.unreadImports().filter(Guess.KAFKA_CONFIGURATION::matches).findFirst();
  }

  /** Returns the annotated classes that extend or implement a library type. */
  public List<TypeSymbol> components(String simpleName) {
    return typesMentioning(simpleName).stream()
        .filter(type -> !type.declaration().annotations().isEmpty())
        .filter(type ->
            type.superTypes().stream().anyMatch(parent -> parent.simpleName().equals(simpleName)))
        .toList();
  }

  /** Returns the name of the bean of an annotated class. */
  public static String nameOf(TypeSymbol component) {
    String simple = component.declaration().name();
    return component.declaration().annotations().stream()
        .filter(annotation -> STEREOTYPES.contains(annotation.simpleName()))
        .flatMap(annotation -> AnnotationValue.of(annotation, "value", component).stream())
        .flatMap(value -> value.text().stream())
        .findFirst()
        .orElse(BeanProperties.beanNameOf(simple));
  }

  /** Returns the beans that are declared as one of {@code types} or as a subtype in the project. */
  public List<Bean> ofType(Set<String> types) {
    return matching(bean ->
        types.contains(bean.type().name())
            || bean.type()
                .symbol()
                .filter(type -> !Collections.disjoint(type.superTypeNames(), types))
                .isPresent());
  }

  /** Returns the beans whose declared type has a name with this ending. */
  public List<Bean> endingWith(String ending) {
    return matching(bean -> bean.type().name().endsWith(ending));
  }

  public List<Bean> declaredIn(TypeSymbol configuration) {
    return matching(bean -> bean.method().owner().equals(configuration));
  }

  /** Returns the beans of the application that a bean method gets as arguments. */
  public Stream<Bean> injectedInto(Bean bean) {
    TypeSymbol owner = bean.method().owner();
    return bean.method().declaration().parameters().stream()
        .flatMap(parameter -> injectedAs(parameter, owner).stream());
  }

  /** Returns the declared bean that a parameter or a field of {@code owner} is given. */
  public Optional<Bean> injectedAs(Variable point, TypeSymbol owner) {
    InjectionPoint injection = new InjectionPoint(point, owner);
    return injection
        .qualifier()
        .flatMap(AnnotationValue::text)
        .flatMap(name -> unique(matching(other -> other.answersTo(name))))
        .or(() -> injection.choose(this, BeanType.of(point.type(), owner)));
  }

  /** Returns whether a parameter or a field of {@code owner} asks for a bean by its name. */
  public static boolean isQualified(Variable point, TypeSymbol owner) {
    return new InjectionPoint(point, owner).qualifier().isPresent();
  }

  /** Returns the beans called {@code name}. Conditions allow more than one. */
  public List<Bean> named(String name) {
    return withoutBackedOff(matching(bean -> bean.names().contains(name)));
  }

  /**
   * Returns the annotation {@code qualifiedName} of the only bean method that makes a {@code type}.
   */
  Optional<Annotation> annotationOfMaker(TypeSymbol type, String qualifiedName) {
    return only(matching(bean -> bean.type().is(type.qualifiedName())))
        .map(Bean::method)
        .flatMap(method ->
            Annotations.find(method.declaration().annotations(), qualifiedName, method.owner()));
  }

  /** Returns the only bean method that creates an object of the class {@code type} itself. */
  public Optional<MethodSymbol> makerOf(TypeSymbol type) {
    return makers.computeIfAbsent(
        type,
        made ->
            only(matching(bean -> isDeclaredAs(bean, made) && bean.creates(made)))
                .map(Bean::method));
  }

  private static boolean isDeclaredAs(Bean bean, TypeSymbol type) {
    return bean.type().is(type.qualifiedName())
        || type.superTypeNames().contains(bean.type().name());
  }

  /** Returns the beans that can be injected as {@code dependency}. */
  public List<Bean> candidates(BeanType dependency) {
    return candidates(dependency, assignableTo(dependency.name()));
  }

  /**
   * Returns the beans whose declared type is {@code type} or implements it. Each store has its own
   * class of transaction manager, so those are known by their names.
   */
  List<Bean> assignableTo(String type) {
    List<Bean> known = ofType(SpringTypes.declaredAs(type));
    return type.equals(SpringTypes.PLATFORM_MANAGER)
        ? matching(
            bean -> known.contains(bean) || bean.type().name().endsWith("TransactionManager"))
        : known;
  }

  /** Returns the beans among {@code all} whose type arguments fit those of the dependency. */
  public List<Bean> candidates(BeanType dependency, List<Bean> all) {
    List<Bean> exact =
        all.stream().filter(bean -> dependency.acceptsArgumentsOf(bean.genericType())).toList();
    return withoutBackedOff(
        exact.isEmpty()
            ? all.stream().filter(bean -> bean.genericType().hasUnresolvableGenerics()).toList()
            : exact);
  }

  /** Returns whether a condition may leave the application without a bean like this one. */
  public boolean mayLack(Bean bean) {
    boolean soleDefault =
        bean.site().library().isEmpty()
            && ConditionalBeans.onlyBacksOff(bean.method())
            && ofType(Set.of(bean.type().name())).size() == 1;
    return bean.isConditional() && !soleDefault;
  }

  /** Returns the only candidate, or else the only primary one. */
  public static Optional<Bean> unique(List<Bean> candidates) {
    return only(candidates).or(() -> only(candidates.stream().filter(Bean::isPrimary).toList()));
  }

  /**
   * Drops the namesakes that are further from {@code user}. One context cannot hold two
   * unconditional beans of one name, so they belong to applications that scan different packages.
   */
  public static List<Bean> visibleFrom(TypeSymbol user, List<Bean> candidates) {
    return candidates.stream()
        .filter(bean ->
            candidates.stream()
                .noneMatch(other ->
                    !other.isConditional()
                        && other.names().equals(bean.names())
                        && sharedFolders(other, user) > sharedFolders(bean, user)))
        .toList();
  }

  private static int sharedFolders(Bean bean, TypeSymbol user) {
    int shared = Arrays.mismatch(bean.site().file().split("/"), user.file().path().split("/"));
    return shared < 0 ? Integer.MAX_VALUE : shared;
  }

  static Optional<AnnotationValue> qualifier(List<Annotation> annotations, TypeSymbol scope) {
    return annotations.stream()
        .filter(annotation -> QUALIFIERS.contains(annotation.simpleName()))
        .flatMap(
            annotation -> annotation.member("value").or(() -> annotation.member("name")).stream())
        .map(value -> new AnnotationValue(value, scope))
        .findFirst();
  }

  private List<Bean> matching(Predicate<Bean> test) {
    return beans.get().stream().filter(test).toList();
  }

  private static List<Bean> withoutBackedOff(List<Bean> candidates) {
    List<Bean> regular =
        candidates.stream()
            .filter(bean -> !bean.isConditional() || !bean.isAnnotated(BackingOff.ON_MISSING_BEAN))
            .toList();
    return regular.isEmpty() ? candidates : regular;
  }

  private static Optional<Bean> only(List<Bean> beans) {
    return beans.size() == 1 ? Optional.of(beans.get(0)) : Optional.empty();
  }
}
