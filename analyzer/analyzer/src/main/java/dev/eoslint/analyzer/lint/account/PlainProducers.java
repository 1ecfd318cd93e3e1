package dev.eoslint.analyzer.lint.account;

import dev.eoslint.analyzer.analysis.ReadApplication;
import dev.eoslint.analyzer.coverage.Endpoint;
import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.model.Framework;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.model.MainSetting;
import dev.eoslint.analyzer.model.Producer;
import dev.eoslint.analyzer.model.Setting;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.source.FileKind;
import dev.eoslint.analyzer.source.SourceFile;
import dev.eoslint.analyzer.source.SourceTree;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Recognizes a project that can have no Kafka transaction, although its code names the id: it sends
 * with plain producers, and never begins one. Such a project only passes on whatever settings its
 * operator gives, and with an id its first send would throw.
 */
final class PlainProducers {
  /** What begins transactions, and the libraries that do so on their own once there is an id. */
  private static final Pattern MAY_BEGIN =
      Pattern.compile(
          "(?:init|begin|commit)Transaction|(?i:exactly[_-]once)|springframework\\.(?:kafka|cloud\\.stream)|reactor\\.kafka|reactive\\.messaging|configuration\\.kafka|apache\\.(?:flink|camel|beam)|parallelconsumer");

  private static final Set<CoverageGap.Kind> HIDING_CODE =
      Set.of(
          CoverageGap.Kind.UNSUPPORTED_FRAMEWORK,
          CoverageGap.Kind.UNSUPPORTED_LANGUAGE,
          CoverageGap.Kind.UNREADABLE_FILE,
          CoverageGap.Kind.INTERNAL_ERROR);

  private PlainProducers() {}

  /** Returns whether the project is such a one. */
  static boolean areAllIn(ReadApplication read, List<CoverageGap> gaps) {
    KafkaApplication application = read.application();
    SourceTree sources = read.withLibraries();
    return !application.producers().isEmpty()
        && application.producers().stream().allMatch(PlainProducers::needsNoId)
        && application.constantIds().isEmpty()
        && read.endpoints().stream().anyMatch(each -> each.role() == Endpoint.Role.SEND)
        && gaps.stream().map(CoverageGap::kind).noneMatch(HIDING_CODE::contains)
        && sources.files().stream()
            .filter(file -> file.matters() && !file.test())
            .noneMatch(file -> mayBegin(file, sources));
  }

  /** An id that is always set, or that the project makes up, is meant for transactions. */
  private static boolean needsNoId(Producer producer) {
    return producer.framework() == Framework.KAFKA_CLIENTS
        && producer.configs().stream()
            .flatMap(config -> config.settings().stream())
            .filter(setting -> setting.key().equals(MainSetting.TRANSACTIONAL_ID.key()))
            .allMatch(PlainProducers::isPassedOn);
  }

  private static boolean isPassedOn(Setting id) {
    return id.conditional()
        && (id.value() instanceof Value.Unknown
            || (id.value() instanceof Value.External given && given.defaultValue().isEmpty()));
  }

  private static boolean mayBegin(SourceFile file, SourceTree sources) {
    if (file.kind() == FileKind.JAVA) {
      return file.isInLibrary() || sources.text(file).mentions(MAY_BEGIN);
    }
    return IdMentions.in(sources.text(file).withoutComments(), false).findAny().isPresent();
  }
}
