package dev.eoslint.analyzer.analysis;

import dev.eoslint.analyzer.config.Stages;
import dev.eoslint.analyzer.config.spring.SpringEnvironment;
import dev.eoslint.analyzer.infra.deployment.Deployments;
import dev.eoslint.analyzer.infra.deployment.Environment;
import dev.eoslint.analyzer.model.ApplicationModule;
import dev.eoslint.analyzer.model.Environments;
import dev.eoslint.analyzer.project.Modules;
import dev.eoslint.analyzer.source.Deferred;
import dev.eoslint.analyzer.source.SourceFile;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Tells whom a file that no application is seen to load may be meant for.
 *
 * @param withClients the modules that use Kafka
 */
record FileAudience(
    Workspace workspace, Deployments deployments, Set<ApplicationModule> withClients) {
  private static final Pattern ASIDE =
      Pattern.compile(
          "(?i)(?:^|/)(?:docs?|documentation|examples?|samples?|tests?|e2e|logs?|\\.run|\\.devcontainer)/");

  private static final Pattern PIPELINE =
      Pattern.compile(
          "(?i)\\.github/|\\.circleci/|jenkinsfile|pipelines?\\.|(?<![a-z])ci(?![a-z])");

  private static final Pattern DEPLOYS =
      Pattern.compile("(?i)deploy|release|\\bprod(?:uction)?\\b|kubectl|helm|terraform");

  /** Returns whether production may use a file. A pipeline that deploys nothing only runs tests. */
  boolean mayBeForProduction(SourceFile file) {
    String path = file.path().substring(workspace.modules().owning(file.path()).root().length());
    if (ASIDE.matcher(path).find() && !Environments.isProduction(path)) {
      return false;
    } else if (PIPELINE.matcher(path).find()) {
      return DEPLOYS.matcher(path).find() || workspace.configuration().text(file).mentions(DEPLOYS);
    }
    return Environments.isProduction(file.name())
        || !(Environments.isDevelopment(file.name()) || Environments.isDevelopmentFile(path));
  }

  /** Returns whether a module serves files to other applications. */
  boolean isConfigServer(ApplicationModule module) {
    return workspace
        .modules()
        .dependenciesOf(module)
        .contains("org.springframework.cloud:spring-cloud-config-server");
  }

  /**
   * Returns for each value of a file the modules whose containers get the file, or else those that
   * its path, the keys around the value or its text name, or else those of the project around it.
   * What holds for the whole file is worked out once.
   */
  Function<OutsideValue, Set<ApplicationModule>> of(SourceFile file) {
    List<ApplicationModule> receivers = receiversOf(file);
    Function<OutsideValue, List<ApplicationModule>> applications =
        receivers.isEmpty() ? byNames(file) : any -> receivers;
    return value -> {
      Set<ApplicationModule> meant = new LinkedHashSet<>();
      applications
          .apply(value)
          .forEach(each -> meant.addAll(workspace.modules().deployedWith(each)));
      value.name().ifPresent(name -> meant.retainAll(Set.of(name.module())));
      return meant;
    };
  }

  private List<ApplicationModule> receiversOf(SourceFile file) {
    return workspace.modules().all().stream()
        .filter(module ->
            deployments.environments().getOrDefault(module, List.of()).stream()
                .flatMap(Environment::sources)
                .anyMatch(file.path()::equals))
        .toList();
  }

  private Function<OutsideValue, List<ApplicationModule>> byNames(SourceFile file) {
    ApplicationModule project = projectOf(file);
    List<ApplicationModule> around =
        workspace.modules().all().stream().filter(project::includes).toList();
    String path = file.path().substring(project.root().length());
    Deferred<Boolean> forAnother = new Deferred<>(() -> isForAnotherClient(file, around));
    Deferred<List<ApplicationModule>> mentioned =
        new Deferred<>(() ->
            namedIn(workspace.configuration().text(file).withoutComments().content(), around));
    return value -> {
      List<ApplicationModule> named = namedIn(path + "/" + keysAround(value), around);
      if (!named.isEmpty()) {
        return named;
      } else if (value.assignment().name().startsWith("spring.") && forAnother.get()) {
        return List.of();
      }
      return value.name().isPresent() || mentioned.get().isEmpty() ? around : mentioned.get();
    };
  }

  /** Returns the start of a value's name, before what an application takes. */
  private static String keysAround(OutsideValue value) {
    String written = value.assignment().name();
    return written.substring(
        0,
        written.length()
            - value
                .nameInApplication()
                .map(String::length)
                .orElse(written.length() - written.indexOf('.') - 1));
  }

  /**
   * Returns the module of a file, or the project around one that only holds the files of others.
   */
  private ApplicationModule projectOf(SourceFile file) {
    Modules modules = workspace.modules();
    ApplicationModule owner = modules.owning(file.path());
    return modules.withSources().contains(owner) && !isConfigServer(owner)
        ? owner
        : Stream.concat(Stream.of(owner), modules.enclosing(owner).stream())
            .filter(each -> withClients.stream().anyMatch(each::includes))
            .findFirst()
            .orElse(owner);
  }

  /** A config server's folder has a file for each application, also for those kept elsewhere. */
  private boolean isForAnotherClient(SourceFile file, List<ApplicationModule> around) {
    String stem = Stages.wordsOf(file.name()).get(0);
    return !SpringEnvironment.reads(file.name())
        && !Environments.isStage(stem)
        && workspace.configuration().ofKind(file.kind()).stream()
            .anyMatch(other ->
                other.folder().equals(file.folder()) && !namedIn(other.name(), around).isEmpty());
  }

  /**
   * Returns the applications that a text names. {@code orders-audit} does not name {@code orders}.
   */
  private List<ApplicationModule> namedIn(String text, List<ApplicationModule> among) {
    Modules modules = workspace.modules();
    List<ApplicationModule> applications =
        among.stream()
            .filter(each ->
                (modules.applications().contains(each) || modules.isService(each))
                    && !isConfigServer(each))
            .toList();
    List<String> names =
        applications.stream()
            .flatMap(each -> each.names().stream())
            .filter(name -> !name.isEmpty())
            .sorted(Comparator.comparingInt(String::length).reversed())
            .toList();
    Set<String> found =
        Pattern.compile(
                names.stream()
                    .map(name -> Pattern.quote(plain(name)))
                    .collect(Collectors.joining("|", "(?<![a-z0-9])(?:", ")(?![a-z0-9])")))
            .matcher(plain(text))
            .results()
            .map(MatchResult::group)
            .collect(Collectors.toSet());
    return applications.stream()
        .filter(each -> each.names().stream().map(FileAudience::plain).anyMatch(found::contains))
        .toList();
  }

  private static String plain(String name) {
    return name.toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
