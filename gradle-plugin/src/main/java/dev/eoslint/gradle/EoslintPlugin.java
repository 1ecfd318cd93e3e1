package dev.eoslint.gradle;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import org.gradle.api.Plugin;
import org.gradle.api.Project;
import org.gradle.api.artifacts.Configuration;
import org.gradle.api.file.RegularFile;
import org.gradle.api.provider.Property;
import org.gradle.api.provider.Provider;
import org.gradle.api.services.BuildService;
import org.gradle.api.services.BuildServiceParameters;
import org.gradle.api.tasks.TaskProvider;
import org.gradle.language.base.plugins.LifecycleBasePlugin;

/** Adds the extension {@code eoslint} and its tasks, which cover a project and its subprojects. */
public final class EoslintPlugin implements Plugin<Project> {
  private static final String MODULE = "eoslintModule";
  private static final String CLASS_PATH = "eoslintClassPath";

  /** Lets one analysis run at a time: those of several projects may write the same files. */
  public abstract static class Turn implements BuildService<BuildServiceParameters.None> {}

  @Override
  public void apply(Project project) {
    project.getPluginManager().apply(LifecycleBasePlugin.class);
    EoslintExtension extension = project.getExtensions().create("eoslint", EoslintExtension.class);
    extension.getSarifFile().convention(inBuildFolder(project, "reports/eoslint/eoslint.sarif"));
    // All of them, so that a project has the same findings wherever the plugin is applied.
    project.getRootProject().getAllprojects().forEach(EoslintPlugin::addDescriptions);
    connectTasks(project, extension);
    addTasks(project, extension);
  }

  private static void addTasks(Project project, EoslintExtension extension) {
    TaskProvider<FixTask> fix =
        add(project, "eoslintFix", FixTask.class, "Applies the safe automatic fixes of eoslint.");
    TaskProvider<InboxTask> inbox =
        add(
            project,
            "eoslintAddInbox",
            InboxTask.class,
            "Adds the class that lets a listener write to its database once.");
    TaskProvider<BaselineTask> baseline =
        add(
            project,
            "eoslintBaseline",
            BaselineTask.class,
            "Accepts the current findings of eoslint.");
    TaskProvider<MapTask> map =
        add(project, "eoslintMap", MapTask.class, "Shows what each Kafka pipeline guarantees.");
    TaskProvider<CheckTask> check =
        add(
            project,
            "eoslintCheck",
            CheckTask.class,
            "Checks the delivery guarantees of the Kafka application.");
    add(
        project,
        "eoslintExplain",
        ExplainTask.class,
        "Explains the rule of --rule, or lists the rules of eoslint.");
    add(
            project,
            "eoslintWhy",
            WhyTask.class,
            "Tells why the file or line of --at has a finding, or has none.")
        .configure(task -> task.mustRunAfter(fix));

    Property<Boolean> skip = extension.getSkip();
    for (TaskProvider<? extends EoslintTask> reader : List.of(check, map)) {
      reader.configure(task -> {
        task.mustRunAfter(fix, inbox, baseline);
        task.onlyIf("'skip' is not set", any -> !skip.getOrElse(false));
      });
    }
    baseline.configure(task -> task.mustRunAfter(fix));
    Provider<SharedSet> printed = SharedSet.named("eoslintPrintedFindings", project);
    check.configure(task -> {
      task.usesService(printed);
      task.getPrintedFindings().set(printed);
      task.getSarifFile().set(extension.getSarifFile());
      task.getSarifFile().disallowChanges();
      task.getStateFile().set(inBuildFolder(project, "eoslint/passed.txt"));
      task.getRequest()
          .add(
              task.getStateFile()
                  .getLocationOnly()
                  .map(file -> Lines.line("state", file.getAsFile())));
      task.getOutputs().upToDateWhen(new NothingChanged());
    });
    new Gate(project, check).install();
  }

  private static <T extends EoslintTask> TaskProvider<T> add(
      Project project, String name, Class<T> type, String description) {
    return project.getTasks().register(name, type, task -> task.setDescription(description));
  }

  private static void connectTasks(Project project, EoslintExtension extension) {
    Configuration tool = tool(project);
    Provider<Turn> turn =
        project
            .getGradle()
            .getSharedServices()
            .registerIfAbsent(
                "eoslint", Turn.class, service -> service.getMaxParallelUsages().set(1));
    project
        .getTasks()
        .withType(EoslintTask.class)
        .configureEach(task -> {
          task.setGroup(LifecycleBasePlugin.VERIFICATION_GROUP);
          task.usesService(turn);
          task.getTool().from(tool);
          task.getCacheFolder().set(cacheFolder(project));
          task.getJvmArgs().convention(extension.getJvmArgs());
          task.getWorkingFolder().set(project.getLayout().getProjectDirectory());
          if (!(task instanceof ExplainTask)) {
            task.getRequest().addAll(project.provider(() -> request(project, extension)));
            task.dependsOn(project.provider(() -> descriptionTasks(project, extension)));
          }
        });
  }

  private static Configuration tool(Project project) {
    Configuration tool = project.getConfigurations().create("eoslintTool");
    tool.setDescription("The jar of eoslint, which runs in a JVM of its own.");
    tool.setCanBeConsumed(false);
    tool.setTransitive(false);
    project
        .getDependencies()
        .add(tool.getName(), "dev.eoslint:eoslint-cli:" + version() + ":all@jar");
    return tool;
  }

  private static String version() {
    try (InputStream in = EoslintPlugin.class.getResourceAsStream("version.txt")) {
      return new String(Objects.requireNonNull(in).readAllBytes(), StandardCharsets.UTF_8).strip();
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  private static void addDescriptions(Project project) {
    if (project.getTasks().getNames().contains(MODULE)) {
      return;
    }
    ProjectDescription description = new ProjectDescription(project);
    project
        .getTasks()
        .register(
            MODULE,
            DescriptionTask.class,
            task -> {
              task.dependsOn(project.provider(description::kotlinCompilation));
              task.getLines().set(project.provider(description::module));
              task.getFile().set(description(project, MODULE));
            });
    project
        .getTasks()
        .register(
            CLASS_PATH,
            DescriptionTask.class,
            task -> {
              task.dependsOn(project.provider(description::externalFiles));
              task.getLines().set(project.provider(description::classPath));
              task.getFile().set(description(project, CLASS_PATH));
            });
  }

  /** Paths, since they make Gradle configure the projects even with configuration on demand. */
  private static List<String> descriptionTasks(Project project, EoslintExtension extension) {
    List<String> names = readsLibraries(extension) ? List.of(MODULE, CLASS_PATH) : List.of(MODULE);
    return project.getRootProject().getAllprojects().stream()
        .flatMap(each -> names.stream().map(each::absoluteProjectPath))
        .toList();
  }

  private static File cacheFolder(Project project) {
    return new File(project.getGradle().getGradleUserHomeDir(), "caches/eoslint");
  }

  private static List<String> request(Project project, EoslintExtension extension) {
    Lines lines = new Lines();
    ExtensionLines.add(extension, lines);
    lines.add("reports", inBuildFolder(project, "reports/eoslint").get().getAsFile());
    lines.add("cache", cacheFolder(project));
    lines.addAll("folders", ProjectDescription.folders(project));
    for (Project each : project.getRootProject().getAllprojects()) {
      lines.add("modules", description(each, MODULE).get().getAsFile());
      if (readsLibraries(extension)) {
        lines.add("classPaths", description(each, CLASS_PATH).get().getAsFile());
      }
    }
    return lines.toList();
  }

  private static boolean readsLibraries(EoslintExtension extension) {
    return extension.getReadLibraries().getOrElse(true);
  }

  private static Provider<RegularFile> description(Project project, String task) {
    return inBuildFolder(project, "eoslint/" + task + ".txt");
  }

  private static Provider<RegularFile> inBuildFolder(Project project, String path) {
    return project.getLayout().getBuildDirectory().file(path);
  }
}
