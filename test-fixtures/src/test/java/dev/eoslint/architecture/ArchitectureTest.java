package dev.eoslint.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.simpleName;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.fields;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.GeneralCodingRules.ACCESS_STANDARD_STREAMS;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaModifier;
import dev.eoslint.analyzer.checker.ModelChecker;
import dev.eoslint.analyzer.checker.Violation;
import dev.eoslint.analyzer.dialect.spi.TextParser;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.knowledge.names.Guess;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.model.ClientConfig;
import dev.eoslint.analyzer.source.path.DirectFileAccess;
import dev.eoslint.analyzer.source.path.RunThread;
import java.io.IOException;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The walls between the rooms of the project, as {@code docs/internals/architecture.md} draws them.
 *
 * <p>This test lives with the fixtures because only this module sees all the others.
 */
final class ArchitectureTest {

  private static final JavaClasses PRODUCT = ProductClasses.ALL;

  private static final String ANALYZER = "dev.eoslint.analyzer";
  private static final String RULES = "dev.eoslint.rules";
  private static final String REPORTS = "dev.eoslint.reports";
  private static final String LSP = "dev.eoslint.lsp";
  private static final String CLI = "dev.eoslint.cli";
  private static final String MAVEN = "dev.eoslint.maven";
  private static final String FORK = "dev.eoslint.fork";

  private static final String KNOWLEDGE = ANALYZER + ".knowledge";
  private static final String KAFKA = ANALYZER + ".kafka";
  private static final String MODEL = ANALYZER + ".model";
  private static final String RULE = ANALYZER + ".rule";
  private static final String SOURCE = ANALYZER + ".source";
  private static final String LIBRARY = ANALYZER + ".library";
  private static final String CONFIG = ANALYZER + ".config";
  private static final String PROJECT = ANALYZER + ".project";
  private static final String INFRA = ANALYZER + ".infra";
  private static final String IR = ANALYZER + ".ir";
  private static final String SYMBOLS = ANALYZER + ".symbols";
  private static final String FRONTEND = ANALYZER + ".frontend";
  private static final String KOTLIN = ANALYZER + ".kotlin";
  private static final String RECEIVER = ANALYZER + ".receiver";
  private static final String CHECKER = ANALYZER + ".checker";
  private static final String ENGINE = ANALYZER + ".engine";
  private static final String ENVIRONMENT = ANALYZER + ".environment";
  private static final String FACTS = ANALYZER + ".facts";
  private static final String LINK = ANALYZER + ".link";
  private static final String ANALYSIS = ANALYZER + ".analysis";
  private static final String COVERAGE = ANALYZER + ".coverage";

  private static final String DIALECT = ANALYZER + ".dialect";
  private static final String PIPELINE = ANALYZER + ".pipeline";
  private static final String FIX = ANALYZER + ".fix";
  private static final String VERDICT = ANALYZER + ".verdict";
  private static final String LINT = ANALYZER + ".lint";
  private static final String BASELINE = ANALYZER + ".baseline";
  private static final String GIT = ANALYZER + ".git";
  private static final String CHECK = ANALYZER + ".check";
  private static final String FIXER = ANALYZER + ".fixer";

  /** Maven's plugin tools write it. */
  private static final String GENERATED_GOAL = "HelpMojo";

  /** A room and the other rooms that it may know, beside the tables that all may read. */
  record Room(String name, List<String> knows) {

    Room(String name, String... knows) {
      this(name, List.of(knows));
    }

    DescribedPredicate<JavaClass> reach() {
      String[] reachable =
          Stream.concat(Stream.of(name, KNOWLEDGE), knows.stream())
              .map(ArchitectureTest::withSubpackages)
              .toArray(String[]::new);
      return not(resideInAPackage("dev.eoslint.."))
          .or(resideInAnyPackage(reachable))
          .as("reside in %s or outside of eoslint", Arrays.toString(reachable));
    }

    @Override
    public String toString() {
      return name;
    }
  }

  /** From the ground up: a room stands below all that know it. */
  private static List<Room> rooms() {
    return List.of(
        new Room(KNOWLEDGE),
        new Room(KAFKA),
        new Room(MODEL, KAFKA),
        new Room(RULE, KAFKA, MODEL),
        new Room(VERDICT, KAFKA, MODEL),
        new Room(SOURCE, KAFKA, MODEL),
        new Room(LIBRARY, KAFKA, MODEL, SOURCE),
        new Room(CONFIG, KAFKA, MODEL, SOURCE),
        new Room(PROJECT, KAFKA, MODEL, SOURCE, CONFIG),
        new Room(INFRA, KAFKA, MODEL, SOURCE, CONFIG, PROJECT),
        new Room(IR, KAFKA, MODEL),
        new Room(SYMBOLS, KAFKA, MODEL, SOURCE, IR),
        new Room(FRONTEND, KAFKA, MODEL, SOURCE, IR, SYMBOLS),
        new Room(KOTLIN, MODEL, SOURCE, LIBRARY, PROJECT, IR, FRONTEND),
        new Room(RECEIVER, MODEL, SOURCE, CONFIG, PROJECT, IR, SYMBOLS),
        new Room(CHECKER, KAFKA, MODEL),
        new Room(ENGINE, KAFKA, MODEL, SOURCE, IR, SYMBOLS, CHECKER),
        new Room(ENVIRONMENT, KAFKA, MODEL, SOURCE, CONFIG, PROJECT, INFRA, IR, SYMBOLS, ENGINE),
        new Room(FACTS, KAFKA, MODEL, CONFIG, IR, SYMBOLS, CHECKER, ENGINE),
        new Room(
            DIALECT,
            KAFKA,
            MODEL,
            SOURCE,
            CONFIG,
            PROJECT,
            IR,
            SYMBOLS,
            CHECKER,
            ENGINE,
            ENVIRONMENT,
            LIBRARY,
            RECEIVER,
            FACTS),
        new Room(PIPELINE, KAFKA, MODEL, SOURCE, IR, SYMBOLS, CHECKER, ENGINE, FACTS, DIALECT),
        new Room(LINK, KAFKA, MODEL, PROJECT, INFRA, IR, SYMBOLS, FACTS),
        new Room(COVERAGE, KOTLIN, KAFKA, MODEL, SOURCE, CONFIG, IR, SYMBOLS, ENGINE),
        new Room(
            ANALYSIS,
            KOTLIN,
            LIBRARY,
            RECEIVER,
            COVERAGE,
            KAFKA,
            MODEL,
            SOURCE,
            CONFIG,
            PROJECT,
            INFRA,
            IR,
            SYMBOLS,
            FRONTEND,
            ENGINE,
            ENVIRONMENT,
            FACTS,
            DIALECT,
            PIPELINE,
            LINK),
        new Room(FIX, KAFKA, MODEL, RULE, SOURCE, CONFIG, IR, SYMBOLS, FRONTEND, ENGINE),
        new Room(
            LINT, KOTLIN, FIX, VERDICT, KAFKA, MODEL, RULE, SOURCE, CONFIG, PROJECT, IR, FRONTEND,
            ENGINE, DIALECT, COVERAGE, ANALYSIS),
        new Room(BASELINE, KOTLIN, MODEL, RULE, SOURCE, CONFIG, IR, FRONTEND),
        new Room(GIT, SOURCE),
        new Room(CHECK, KOTLIN, KAFKA, MODEL, RULE, SOURCE, LIBRARY, PROJECT, LINT, BASELINE, GIT),
        new Room(FIXER, MODEL, RULE, SOURCE, FIX, LINT, CHECK),
        new Room(RULES, KAFKA, MODEL, RULE),
        new Room(REPORTS, GIT, KAFKA, MODEL, RULE, SOURCE, FIX, LINT, FIXER),
        new Room(
            LSP, MODEL, RULE, SOURCE, CONFIG, FRONTEND, FIX, LINT, BASELINE, CHECK, FIXER, REPORTS),
        new Room(CLI, FORK, LSP, KAFKA, MODEL, RULE, SOURCE, LINT, CHECK, FIXER, RULES, REPORTS),
        new Room(FORK),
        new Room(
            MAVEN, FORK, KAFKA, MODEL, RULE, SOURCE, LINT, BASELINE, CHECK, FIXER, RULES, REPORTS));
  }

  /** A library, by its root package, and the only rooms that may know it. */
  record Library(String name, List<String> knownIn) {

    Library(String name, String... knownIn) {
      this(name, List.of(knownIn));
    }

    String[] rooms() {
      return knownIn.stream().map(ArchitectureTest::withSubpackages).toArray(String[]::new);
    }

    @Override
    public String toString() {
      return name;
    }
  }

  private static List<Library> libraries() {
    return List.of(
        new Library("com.github.javaparser", FRONTEND + ".java.parse"),
        new Library("org.objectweb.asm", LIBRARY),
        new Library("org.jetbrains.java.decompiler", LIBRARY),
        new Library("org.snakeyaml.engine", CONFIG),
        new Library("com.typesafe.config", CONFIG + ".hocon"),
        new Library("org.apache.maven", MAVEN, PROJECT + ".maven"),
        new Library("org.eclipse.elk", REPORTS),
        new Library("org.commonmark", REPORTS),
        new Library("org.jline", REPORTS),
        new Library("org.pcollections", CHECKER + ".machine"),
        new Library("org.tomlj", PROJECT + ".gradle"),
        new Library("org.eclipse.lsp4j", LSP),
        new Library("com.github.difflib", REPORTS),
        new Library("com.google.common", SOURCE),
        new Library("org.apache.commons.io", SOURCE),
        new Library("org.apache.commons.cli", CLI));
  }

  @ParameterizedTest
  @ValueSource(strings = {ANALYZER, RULES, REPORTS, LSP, CLI, MAVEN})
  void everyModuleIsSeen(String module) {
    assertThat(PRODUCT.containPackage(module)).isTrue();
  }

  @ParameterizedTest
  @MethodSource("rooms")
  void roomKnowsOnlyTheRoomsBelowIt(Room room) {
    classes()
        .that()
        .resideInAPackage(withSubpackages(room.name()))
        .should()
        .onlyDependOnClassesThat(room.reach())
        .check(PRODUCT);
  }

  @ParameterizedTest
  @ValueSource(strings = {"(**)", "(*).(*)..", "(*).(*).(*)..", "(*).(*).(*).(*).."})
  void packagesFormNoCycleAtAnyDepth(String slice) {
    slices().matching("dev.eoslint." + slice).should().beFreeOfCycles().check(PRODUCT);
  }

  @Test
  void onlyTheLoweringOfTheEngineKnowsTheChecker() {
    noClasses()
        .that()
        .resideInAPackage(withSubpackages(ENGINE))
        .and()
        .resideOutsideOfPackage(withSubpackages(ENGINE + ".lowering"))
        .should()
        .dependOnClassesThat()
        .resideInAPackage(withSubpackages(CHECKER))
        .check(PRODUCT);
  }

  @Test
  void onlyOneClassJudgesWrites() {
    noClasses()
        .that()
        .doNotHaveSimpleName("WriteJudge")
        .should()
        .callConstructorWhere(
            DescribedPredicate.describe(
                "it makes a Judgement",
                call ->
                    call.getTargetOwner()
                        .getName()
                        .equals(DIALECT + ".effect.idempotency.Judgement")))
        .check(PRODUCT);
  }

  /** The listed classes ask where and how a key is written, and not what a client gets. */
  @Test
  void valuesOfSettingsComeFromTheResolver() {
    assertThat(
            PRODUCT
                .get(ClientConfig.class)
                .getMethod("lastSetting", String.class)
                .getAccessesToSelf()
                .stream()
                .map(JavaAccess::getOriginOwner)
                .filter(
                    resideInAnyPackage(
                        withSubpackages(RULES), withSubpackages(VERDICT), withSubpackages(LINT)))
                .map(JavaClass::getSimpleName))
        .containsOnly(
            "ListenerProblems",
            "NewerReleases",
            "SettingFix",
            "SettingPlaces",
            "StreamsGuaranteeValueRemoved");
  }

  /** The text that was written last may hold on one path only, which the resolver would tell. */
  @Test
  void noBuiltInJudgeTakesTheLastTextOfASetting() {
    noClasses()
        .that()
        .resideInAnyPackage(withSubpackages(RULES), withSubpackages(VERDICT), withSubpackages(LINT))
        .should()
        .callMethod(ClientConfig.class, "text", String.class)
        .check(PRODUCT);
  }

  @Test
  void noMainSettingIsReadWithoutItsDoubts() throws IOException {
    Set<String> keys =
        Set.of("TRANSACTIONAL_ID", "ISOLATION_LEVEL", "AUTO_COMMIT", "transactional.id");
    Pattern call =
        Pattern.compile(
            "SettingResolver\\.(?:possible|certain)\\([^;]{0,60}?(?:%s)\\W"
                .formatted(String.join("|", keys)));
    assertThat(
            ProseConditions.product().entrySet().stream()
                .filter(file -> call.matcher(file.getValue()).find())
                .map(Map.Entry::getKey))
        .as("ask for candidates")
        .isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"DEVELOPMENT_WORD", "DEPLOYABLE_PROFILE_WORD", "PRODUCTION_WORD", "STAGE_WORD"})
  void oneClassSaysWhatIsForDevelopment(String words) {
    assertThat(PRODUCT.get(Guess.class).getField(words).getAccessesToSelf())
        .extracting(use -> use.getOriginOwner().getSimpleName())
        .containsOnly("Guess", "Environments");
  }

  @Test
  void onlyTheRegistryNamesAFramework() {
    noClasses()
        .that()
        .resideOutsideOfPackages(withSubpackages(DIALECT), withSubpackages(PIPELINE))
        .and(not(simpleName("Dialects")))
        .should()
        .dependOnClassesThat(
            resideInAPackage(withSubpackages(DIALECT))
                .and(not(resideInAnyPackage(DIALECT + ".spi", DIALECT + ".effect.catalogue"))))
        .check(PRODUCT);
  }

  @Test
  void onlyParsersOfDialectsMatchRegularExpressions() {
    DescribedPredicate<JavaClass> parser =
        DescribedPredicate.describe("parse text", ArchitectureTest::isTextParser);
    noClasses()
        .that(
            resideInAnyPackage(withSubpackages(PIPELINE), withSubpackages(CHECKER))
                .or(resideInAPackage(withSubpackages(DIALECT)).and(not(parser))))
        .should()
        .accessTargetWhere(
            DescribedPredicate.describe(
                "a regular expression is matched", ArchitectureTest::matchesRegularExpression))
        .because("what a name means is a row in knowledge.names")
        .check(PRODUCT);
  }

  @ParameterizedTest
  @ValueSource(classes = {Guess.class, LibraryName.class})
  void everyRowOfNamesIsUsed(Class<?> table) {
    JavaClass rows = PRODUCT.get(table);
    assertThat(rows.getEnumConstants())
        .isNotEmpty()
        .allMatch(row ->
            rows.getField(row.name()).getAccessesToSelf().stream()
                .anyMatch(use -> !use.getOriginOwner().equals(rows)));
  }

  @Test
  void noDialectJudgesAHandler() {
    noClasses()
        .that()
        .resideInAPackage(withSubpackages(DIALECT))
        .and()
        .resideOutsideOfPackage(withSubpackages(DIALECT + ".aop"))
        .should()
        .dependOnClassesThat()
        .belongToAnyOf(Statement.Try.class)
        .because("the suspect pass and the search follow failures")
        .check(PRODUCT);
  }

  @Test
  void onlyThePipelineSearchesForLosses() {
    noClasses()
        .that()
        .resideOutsideOfPackages(withSubpackages(PIPELINE), withSubpackages(CHECKER))
        .should()
        .dependOnClassesThat()
        .belongToAnyOf(ModelChecker.class, Violation.class)
        .check(PRODUCT);
  }

  @Test
  void everyClassLivesInARoom() {
    classes()
        .that(not(simpleName("package-info")))
        .should()
        .resideInAnyPackage(
            rooms().stream()
                .map(Room::name)
                .map(ArchitectureTest::withSubpackages)
                .toArray(String[]::new))
        .check(PRODUCT);
  }

  @ParameterizedTest
  @MethodSource("libraries")
  void libraryStaysInItsRooms(Library library) {
    noClasses()
        .that()
        .resideOutsideOfPackages(library.rooms())
        .should()
        .dependOnClassesThat()
        .resideInAPackage(withSubpackages(library.name()))
        .check(PRODUCT);
  }

  @Test
  void nobodyAsksTheSymbolSolver() {
    noClasses()
        .should()
        .dependOnClassesThat()
        .resideInAPackage("com.github.javaparser.symbolsolver..")
        .because("it wants the class path of the application, which a linter does not have")
        .check(PRODUCT);
  }

  @Test
  void rulesTouchNoFiles() {
    noClasses()
        .that()
        .resideInAPackage(withSubpackages(RULES))
        .should()
        .dependOnClassesThat()
        .resideInAPackage("java.nio.file..")
        .orShould()
        .dependOnClassesThat()
        .haveNameMatching("java\\.io\\..*(File|Reader|Writer).*")
        .check(PRODUCT);
  }

  @Test
  void filesAreReadThroughDisk() {
    noClasses()
        .that()
        .resideOutsideOfPackages(withSubpackages(LSP), FORK)
        .and()
        .areNotAnnotatedWith(DirectFileAccess.class)
        .should()
        .accessTargetWhere(readsFiles())
        .because("the result cache knows only the inputs that Disk announces")
        .check(PRODUCT);
  }

  @Test
  void workRunsOnThreadsThatAnnounceTheirInputs() {
    noClasses()
        .that()
        .resideInAnyPackage(withSubpackages(ANALYZER), withSubpackages(REPORTS))
        .and()
        .areNotAssignableTo(RunThread.class)
        .and()
        .areNotAnnotatedWith(DirectFileAccess.class)
        .should()
        .accessTargetWhere(
            isJdk(
                "Thread.<init>|(Executors|\\w+PoolExecutor|ForkJoin\\w+|Timer)\\..*|.*\\.(parallel\\w*|\\w+Async)"))
        .check(PRODUCT);
  }

  @Test
  void resultsDependOnNoEnvironmentOrClock() {
    noClasses()
        .that()
        .resideOutsideOfPackages(
            withSubpackages(CLI),
            withSubpackages(MAVEN),
            withSubpackages(LSP),
            FORK,
            REPORTS + ".cache")
        .should()
        .accessTargetWhere(
            isJdk(
                "System.(getenv|getPropert\\w+|currentTimeMillis|nanoTime)|Boolean.getBoolean|Integer.getInteger|\\w+\\.now"))
        .check(PRODUCT);
    noClasses()
        .that()
        .resideOutsideOfPackage(SOURCE + ".git")
        .and()
        .areNotAnnotatedWith(DirectFileAccess.class)
        .should()
        .accessTargetWhere(isJdk("ProcessBuilder.start|Runtime.exec"))
        .check(PRODUCT);
    noClasses()
        .should()
        .callMethod(System.class, "getenv", String.class)
        .orShould()
        .callMethod(CLI + ".Surroundings", "environment")
        .because("only a Variable is part of the key of a result")
        .check(PRODUCT);
  }

  @Test
  void noConditionTestsOurOwnSentences() throws IOException {
    assertThat(ProseConditions.in(ProseConditions.product()))
        .as("give the fact an enum or a flag")
        .isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "effect.reason().contains(word)",
        "words.anyMatch(guard.description().toLowerCase(Locale.ROOT)::contains)",
        "gap.remedy().equals(FINDING)",
        "gap.reason().equals(other.reason())",
        "step.description().equals(method.displayName())",
        "ORDER.indexOf(gap.remedy())",
        "name = \"failed items of \" + call; name.startsWith(\"failed items\")"
      })
  void conditionOnASentenceIsFound(String code) {
    assertThat(ProseConditions.in(Map.of("A.java", code))).hasSize(1);
  }

  @Test
  void onlyTheEdgesPrint() {
    noClasses()
        .that()
        .resideOutsideOfPackages(withSubpackages(CLI), withSubpackages(MAVEN))
        .should(ACCESS_STANDARD_STREAMS)
        .check(PRODUCT);
  }

  @Test
  void onlyTheCommandEndsTheProcess() {
    noClasses()
        .that()
        .resideOutsideOfPackage(withSubpackages(CLI))
        .should()
        .callMethod(System.class, "exit", int.class)
        .orShould()
        .callMethod(Runtime.class, "exit", int.class)
        .orShould()
        .callMethod(Runtime.class, "halt", int.class)
        .check(PRODUCT);
  }

  @Test
  void staticFieldsDoNotChange() {
    fields()
        .that()
        .areStatic()
        .and()
        .doNotHaveModifier(JavaModifier.SYNTHETIC)
        .should()
        .beFinal()
        .check(PRODUCT);
  }

  @Test
  void staticFieldsHoldNothingThatChanges() {
    fields()
        .that()
        .areStatic()
        .and()
        .doNotHaveModifier(JavaModifier.SYNTHETIC)
        .should()
        .notHaveRawType(
            DescribedPredicate.describe(
                "a type made to be changed", ArchitectureTest::isMadeToBeChanged))
        .check(PRODUCT);
  }

  @Test
  void concreteClassesAreFinal() {
    classes()
        .that()
        .areNotInterfaces()
        .and()
        .areNotEnums()
        .and()
        .areNotAnonymousClasses()
        .and()
        .doNotHaveModifier(JavaModifier.ABSTRACT)
        .and(not(simpleName(GENERATED_GOAL)))
        .should()
        .haveModifier(JavaModifier.FINAL)
        .check(PRODUCT);
  }

  private static boolean isTextParser(JavaClass type) {
    return type.isAnnotatedWith(TextParser.class)
        || type.getEnclosingClass().filter(ArchitectureTest::isTextParser).isPresent();
  }

  private static boolean matchesRegularExpression(JavaAccess<?> access) {
    JavaClass owner = access.getTargetOwner();
    return owner.getPackageName().equals("java.util.regex")
        || (owner.isEquivalentTo(String.class) && access.getName().equals("matches"));
  }

  /** Of {@code Files}, every method counts that is not known to write only. */
  private static DescribedPredicate<JavaAccess<?>> readsFiles() {
    return isJdk(
        "Files\\.(?!write|create|delete|set).*|Path.toRealPath|FileTime.(compareTo|to\\w*)"
            + "|File\\.(exists|is(File|Directory)|list\\w*|length|lastModified|can\\w+)"
            + "|(FileInputStream|FileReader|RandomAccessFile|ZipFile|JarFile|Scanner).<init>"
            + "|FileChannel.open|FileSystems.newFileSystem|URL.open\\w+");
  }

  /** Matches the members of the JDK as {@code Type.member}. */
  private static DescribedPredicate<JavaAccess<?>> isJdk(String members) {
    Pattern pattern = Pattern.compile(members);
    return DescribedPredicate.describe(
        "it is " + members,
        access ->
            access.getTargetOwner().getName().startsWith("java.")
                && pattern
                    .matcher(access.getTargetOwner().getSimpleName() + "." + access.getName())
                    .matches());
  }

  private static String withSubpackages(String packageName) {
    return packageName + "..";
  }

  /** An interface such as {@code Map} may hold an immutable value; these types never do. */
  private static boolean isMadeToBeChanged(JavaClass type) {
    boolean concreteContainer =
        !type.isInterface()
            && (type.isAssignableTo(Collection.class) || type.isAssignableTo(Map.class));
    return concreteContainer
        || type.getPackageName().equals("java.util.concurrent.atomic")
        || type.isAssignableTo(Appendable.class)
        || type.isAssignableTo(ConcurrentMap.class)
        || type.isAssignableTo(ThreadLocal.class);
  }
}
