package dev.eoslint.analyzer.analysis.supply;

import dev.eoslint.analyzer.analysis.ReadApplication;
import dev.eoslint.analyzer.coverage.Endpoint;
import dev.eoslint.analyzer.frontend.java.JavaFrontend;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.knowledge.names.Folders;
import dev.eoslint.analyzer.model.ApplicationModule;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.project.Modules;
import dev.eoslint.analyzer.source.FileKind;
import dev.eoslint.analyzer.source.SourceFile;
import dev.eoslint.analyzer.source.SourceTree;
import dev.eoslint.analyzer.symbols.ConstantTexts;
import dev.eoslint.analyzer.symbols.JavaProject;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import dev.eoslint.analyzer.symbols.TypedExpression;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds what a library leaves to its callers: a client, its settings, its id or a function. Only
 * the application that supplies them can be asked about them.
 */
public final class LibraryCallers {
  private static final Pattern MAIN = Pattern.compile("\\b(void|fun) +main *\\(");

  /** The files by which a module is configured or packaged as an application. */
  private static final Pattern OF_APPLICATION =
      Pattern.compile("src/main/(resources/(config/)?application[^/]*|webapp/.*)$");

  private static final Pattern EXAMPLES = Pattern.compile("(^|[/-])(example|sample)s?(/|$)");

  private static final List<String> BUILD_FILES =
      List.of("pom.xml", "build.gradle", "build.gradle.kts");
  private static final Pattern PUBLISHING =
      Pattern.compile("maven-gpg-plugin|central-publishing|nexus-staging|\\bsigning *\\{");

  private static final Set<String> GUARANTEE =
      Set.of("processing.guarantee", "PROCESSING_GUARANTEE_CONFIG");

  /** The methods that take the value in question last. */
  private static final Pattern TAKING = Pattern.compile("put|putIfAbsent|set[A-Z].*|sendOffsets.*");

  private final ReadApplication read;
  private final Modules modules;
  private final Map<ApplicationModule, Optional<JavaProject>> libraries = new HashMap<>();

  public LibraryCallers(ReadApplication read) {
    this.read = read;
    this.modules = read.units().modules();
  }

  /** Returns whether a place is in a library, and has a client or a setting that a caller gives. */
  public boolean supplySettingAt(Site place) {
    return codeAt(place)
        .map(code ->
            setsGuarantee(code) || settingOf(code).filter(SuppliedValues::include).isPresent())
        .orElseGet(() -> supplyRecordsAt(place));
  }

  /** Returns whether a place is the head of a method that a caller hands its own records. */
  private boolean supplyRecordsAt(Site place) {
    return typesAt(place)
        .flatMap(type -> type.declaredMethods(method -> method.nameSite().equals(place)))
        .flatMap(method -> method.locals().stream())
        .filter(local -> local.parameterOf().isPresent())
        .filter(local -> local.declaration().type().simpleName().startsWith("ConsumerRecord"))
        .anyMatch(SuppliedValues::include);
  }

  /** Returns whether it gives Kafka Streams a guarantee, which is a default for the caller. */
  private static boolean setsGuarantee(TypedExpression code) {
    return code.arguments()
        .limit(1)
        .flatMap(key ->
            ConstantTexts.of(key.expression(), key.in()).or(key.expression()::lastName).stream())
        .anyMatch(GUARANTEE::contains);
  }

  /** Returns whether a call is in a library, and runs what a caller of that supplies. */
  public boolean supplyCodeAt(Site call) {
    return codeAt(call)
        .filter(code ->
            code.receiver().filter(LibraryCallers::isCodeOfCaller).isPresent()
                || guaranteeOf(code).filter(SuppliedValues::include).isPresent()
                || (setsGuarantee(code) && !hasTopology(modules.owning(call.file()))))
        .isPresent();
  }

  private boolean hasTopology(ApplicationModule module) {
    return read.endpoints().stream()
        .filter(each -> each.role() == Endpoint.Role.SOURCE)
        .anyMatch(each -> modules.partsOf(modules.owning(each.site().file())).contains(module));
  }

  /** Returns the types of a place's file; none unless it is in a library. */
  private Stream<TypeSymbol> typesAt(Site place) {
    return Stream.of(place)
        .filter(_ -> place.hasExtension(".java"))
        .flatMap(_ ->
            libraries.computeIfAbsent(modules.owning(place.file()), this::libraryAround).stream())
        .flatMap(library ->
            library.sources().file(place.file()).stream()
                .flatMap(file -> library.typesIn(file).stream()));
  }

  /**
   * Returns the code of a module and of all that use it, unless one of them is an application.
   * Examples do not count, since a library often comes with some. The trace would miss the calls in
   * another language.
   */
  private Optional<JavaProject> libraryAround(ApplicationModule module) {
    Set<ApplicationModule> family =
        modules.all().stream()
            .filter(user -> user.equals(module) || !EXAMPLES.matcher(user.root()).find())
            .filter(user -> modules.partsOf(user).contains(module))
            .flatMap(user -> modules.partsOf(user).stream())
            .collect(Collectors.toSet());
    SourceTree sources = read.withLibraries();
    List<SourceFile> files =
        sources.files().stream()
            .filter(file -> !file.test() && !file.isInLibrary())
            .filter(file -> family.contains(modules.owning(file.path())))
            .toList();
    if (read.application().deployments().stream()
            .flatMap(deployment -> deployment.module().stream())
            .anyMatch(family::contains)
        || files.stream().anyMatch(file -> file.kind() == FileKind.OTHER_JVM_SOURCE)
        || (!isPublished(module) && files.stream().anyMatch(this::showsApplication))
        || family.stream().anyMatch(read.units().launches())) {
      return Optional.empty();
    }
    SourceTree own = sources.restrictedTo(files);
    return Optional.of(new JavaProject(own, new JavaFrontend(own), LibraryCallers::isOfJdk));
  }

  private static boolean isOfJdk(String type) {
    return type.startsWith("java.")
        && ClassLoader.getPlatformClassLoader().getResource(type.replace('.', '/') + ".class")
            != null;
  }

  /** Returns whether its build signs it for Maven Central. A main method is then only a tool. */
  private boolean isPublished(ApplicationModule module) {
    SourceTree sources = read.withLibraries();
    return Stream.concat(Stream.of(module), modules.enclosing(module).stream())
        .flatMap(each -> BUILD_FILES.stream().map(name -> Folders.child(each.root(), name)))
        .flatMap(path -> sources.file(path).stream())
        .anyMatch(file -> sources.text(file).mentions(PUBLISHING));
  }

  private boolean showsApplication(SourceFile file) {
    return OF_APPLICATION.matcher(file.path()).find()
        || (file.kind() == FileKind.JAVA && read.withLibraries().text(file).mentions(MAIN));
  }

  /** Returns the outermost expression in a place, which may also be just the start of a line. */
  private Optional<TypedExpression> codeAt(Site place) {
    return typesAt(place)
        .flatMap(type -> type.find(Expression.class).map(code -> new TypedExpression(code, type)))
        .filter(code ->
            place.endColumn() == 1
                ? code.expression().site().startLine() == place.startLine()
                : place.contains(code.expression().site()))
        .min(
            Comparator.comparing(
                (TypedExpression code) -> code.expression().site(),
                Comparator.comparing(Site::startLine)
                    .thenComparing(Site::startColumn)
                    .thenComparing(Site::endLine, Comparator.reverseOrder())
                    .thenComparing(Site::endColumn, Comparator.reverseOrder())));
  }

  /** Returns the part of an expression that holds the setting. */
  private static Optional<TypedExpression> settingOf(TypedExpression code) {
    String method = code.expression().methodName().orElse("");
    if (code.expression().isFunction()) {
      // As in given.forEach(own::put).
      return code.method().stream()
          .flatMap(around -> around.partsOf(Expression.Call.class))
          .filter(loop -> loop.expression().arguments().contains(code.expression()))
          .flatMap(loop -> loop.receiver().stream())
          .findFirst();
    } else if (TAKING.matcher(method).matches()) {
      return code.arguments().reduce((_, later) -> later);
    } else if (method.equals("putAll") || method.equals("load")) {
      return code.arguments().findFirst();
    }
    return guaranteeOf(code).or(() -> Optional.of(code));
  }

  private static boolean isCodeOfCaller(TypedExpression receiver) {
    return receiver.types().all(LibraryCallers::isFunction)
        ? SuppliedValues.include(receiver)
        : receiver.types().all(type -> type.symbol().filter(ExtensionPoints::include).isPresent());
  }

  private static boolean isFunction(JavaType type) {
    return type.name().startsWith("java.util.function.") || type.is("java.lang.Runnable");
  }

  /** Returns what decides the guarantee of a Flink sink that a method builds for its caller. */
  private static Optional<TypedExpression> guaranteeOf(TypedExpression build) {
    return build.method().stream()
        .filter(_ -> build.expression().isCallOf("build"))
        .filter(method -> method.returnType().simpleName().endsWith("Sink"))
        .flatMap(method -> method.partsOf(Expression.Call.class))
        .filter(call -> call.expression().isCallOf("setDeliveryGuarantee"))
        .flatMap(TypedExpression::arguments)
        .map(guarantee ->
            guarantee.expression() instanceof Expression.Conditional choice
                ? guarantee.part(choice.condition())
                : guarantee)
        .findFirst();
  }
}
