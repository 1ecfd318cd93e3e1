package dev.eoslint.analyzer.dialect.flink;

import dev.eoslint.analyzer.config.ConfigReaders;
import dev.eoslint.analyzer.dialect.spi.ModuleContext;
import dev.eoslint.analyzer.engine.state.ConfigMap;
import dev.eoslint.analyzer.facts.ConfigView;
import dev.eoslint.analyzer.model.Effective;
import dev.eoslint.analyzer.model.Setting;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.source.FileKind;
import dev.eoslint.analyzer.source.SourceFile;
import dev.eoslint.analyzer.source.SourceText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The checkpoint options of a module's jobs. Code overrides the configuration of the cluster, which
 * the project may hold as {@code config.yaml}, a {@code FlinkDeployment}, {@code FLINK_PROPERTIES}
 * or {@code -D} arguments.
 */
final class Checkpoints {

  static final String INTERVAL = "execution.checkpointing.interval";
  static final String MODE = "execution.checkpointing.mode";

  /** The constants of {@code CheckpointingOptions} and {@code ExecutionCheckpointingOptions}. */
  static final Map<String, String> CONSTANTS =
      Map.of(
          "CHECKPOINTING_INTERVAL", INTERVAL,
          "CHECKPOINTING_MODE", MODE,
          "CHECKPOINTING_CONSISTENCY_MODE", MODE);

  /** Amazon's managed service takes checkpoints by default, whatever the code says. */
  private static final String MANAGED_RUNTIME = "com.amazonaws:aws-kinesisanalytics-runtime";

  private static final List<String> MENTIONS =
      List.of("checkpointing", "Checkpointing", "CHECKPOINTING");

  private final ModuleContext module;
  private final boolean checkpointsUnseenJob;
  private final Map<SourceFile, SourceText> files;
  private final Map<String, List<Setting>> settingsInFiles = new HashMap<>();

  /**
   * Reads the files around the module.
   *
   * @param checkpointsUnseenJob whether code enables checkpoints for a job that is not known
   */
  Checkpoints(ModuleContext module, boolean checkpointsUnseenJob) {
    this.module = module;
    this.checkpointsUnseenJob = checkpointsUnseenJob;
    this.files = module.configurations().surroundingFilesWith(MENTIONS);
  }

  /** Returns the interval in milliseconds. */
  Effective interval(JobGraph job) {
    ConfigMap configuration = job.configuration();
    Optional<Setting> inCode = ConfigView.setting(configuration, INTERVAL);
    if (isManaged()) {
      return new Effective.CannotBeKnown();
    } else if (inCode.isPresent()) {
      return effective(inCode.get());
    } else if (!configuration.complete() || checkpointsUnseenJob || isSetInUnreadCode()) {
      return new Effective.CannotBeKnown();
    }
    List<Setting> outside = inFiles(INTERVAL);
    return outside.isEmpty()
        ? new Effective.DefaultApplies("0")
        : agreed(outside).map(Checkpoints::effective).orElseGet(Effective.CannotBeKnown::new);
  }

  /** Returns the setting that certainly chooses the mode {@code AT_LEAST_ONCE}. */
  Optional<Setting> atLeastOnceMode(JobGraph job) {
    return mode(job).filter(mode -> says(mode, "AT_LEAST_ONCE"));
  }

  /**
   * Returns whether nothing in the sources chooses another mode than the default, {@code
   * EXACTLY_ONCE}.
   */
  boolean areExactlyOnce(JobGraph job) {
    return ConfigView.setting(job.configuration(), MODE)
        .map(mode -> says(mode, "EXACTLY_ONCE"))
        .orElseGet(() ->
            job.configuration().complete()
                && inFiles(MODE).stream().allMatch(mode -> says(mode, "EXACTLY_ONCE")));
  }

  private Optional<Setting> mode(JobGraph job) {
    return ConfigView.setting(job.configuration(), MODE)
        .or(() -> agreed(inFiles(MODE)).filter(any -> job.configuration().complete()));
  }

  private static boolean says(Setting mode, String name) {
    return !mode.conditional() && mode.value().text().filter(name::equalsIgnoreCase).isPresent();
  }

  private boolean isManaged() {
    return module.dependencies().contains(MANAGED_RUNTIME);
  }

  private boolean isSetInUnreadCode() {
    return files.keySet().stream().anyMatch(file -> file.kind() == FileKind.OTHER_JVM_SOURCE);
  }

  /** Files that disagree describe different clusters, and the job may run on any. */
  private static Optional<Setting> agreed(List<Setting> settings) {
    return settings.stream()
        .findFirst()
        .filter(
            first -> settings.stream().allMatch(each -> each.value().sameMeaning(first.value())));
  }

  private static Effective effective(Setting interval) {
    if (interval.conditional()) {
      return new Effective.CannotBeKnown();
    }
    Value value =
        interval
            .value()
            .text()
            .flatMap(OptionText::milliseconds)
            .map(time -> Value.known(time.toString(), interval.site()))
            .orElseGet(Value::unknown);
    return new Effective.SetHere(new Setting(INTERVAL, value, interval.site(), INTERVAL, false));
  }

  private List<Setting> inFiles(String key) {
    return settingsInFiles.computeIfAbsent(key, this::search);
  }

  private List<Setting> search(String key) {
    List<Setting> settings = new ArrayList<>();
    files.forEach((file, text) -> {
      List<Setting> flat = OptionText.written(key, text);
      settings.addAll(flat.isEmpty() ? nested(key, file, text) : flat);
    });
    return settings;
  }

  private static List<Setting> nested(String key, SourceFile file, SourceText text) {
    return ConfigReaders.read(file, text).stream()
        .flatMap(content -> content.entries())
        .filter(entry -> entry.key().equals(key) || entry.key().endsWith("." + key))
        .map(ConfigView::setting)
        .toList();
  }
}
