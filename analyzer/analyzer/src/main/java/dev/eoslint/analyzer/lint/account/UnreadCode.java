package dev.eoslint.analyzer.lint.account;

import dev.eoslint.analyzer.analysis.ReadApplication;
import dev.eoslint.analyzer.kotlin.KotlinText;
import dev.eoslint.analyzer.model.ApplicationModule;
import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.model.Framework;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.TransactionScope;
import dev.eoslint.analyzer.source.FileKind;
import dev.eoslint.analyzer.source.SourceFile;
import dev.eoslint.analyzer.source.SourceTree;
import java.util.List;
import java.util.stream.Stream;

/** Tells what the code of a gap can hide from the main checks. */
record UnreadCode(ReadApplication read, List<CoverageGap> gaps) {

  /** Returns whether it hides nothing, or another gap stands for the same cause. */
  boolean isNeedless(CoverageGap gap) {
    return switch (gap.kind()) {
      case UNSUPPORTED_LANGUAGE ->
          gap.uncompiled()
              ? kotlinOf(gap).allMatch(file -> file.isOnlyData() && !file.hasBehavior())
              : awaitsCompiler(gap);
      case UNSUPPORTED_FRAMEWORK ->
          isSourceTask(gap.site())
              && read.application().transactions().stream()
                  .noneMatch(each -> each.kind() == TransactionScope.Kind.SOURCE_CONNECTOR);
      default -> false;
    };
  }

  /** Returns whether code that is not understood at all can have a consumer. */
  boolean mayConsume(CoverageGap gap) {
    return switch (gap.kind()) {
      case UNSUPPORTED_LANGUAGE -> !gap.uncompiled() || !hasOnlyData(gap);
      case UNSUPPORTED_FRAMEWORK -> !isSourceTask(gap.site()) && !isTransformation(gap.site());
      case UNREADABLE_FILE ->
          gap.site().isInCode()
              && read.withLibraries()
                  .file(gap.site().file())
                  .filter(SourceFile::matters)
                  .isPresent();
      default -> false;
    };
  }

  /**
   * Returns whether only the function of a binding is missing. The binder makes its consumer from
   * the file, so its settings have items of their own.
   */
  boolean lacksOnlyFunction(CoverageGap gap) {
    return !gap.site().isInCode()
        && read.application().flows().stream()
            .filter(flow -> flow.entry().file().equals(gap.site().file()))
            .flatMap(flow -> flow.consumer().stream())
            .anyMatch(consumer -> consumer.framework() == Framework.SPRING_CLOUD_STREAM);
  }

  /** Returns whether a place is in a file with a source task of Connect, and with no consumer. */
  private boolean isSourceTask(Site site) {
    return hasNoConsumerBut(site, "org.apache.kafka.connect.source.", "extends SourceTask");
  }

  /**
   * Returns whether a place is in a transformation of Connect, whose consumer is that of a
   * connector.
   */
  private boolean isTransformation(Site site) {
    return hasNoConsumerBut(
        site, "org.apache.kafka.connect.transforms.", "implements Transformation");
  }

  private boolean hasNoConsumerBut(Site site, String... words) {
    SourceTree sources = read.withLibraries();
    return sources
        .file(site.file())
        .map(file -> sources.text(file).content())
        .filter(text -> Stream.of(words).allMatch(text::contains) && !text.contains("Consumer"))
        .isPresent();
  }

  /** Returns whether it is in Kotlin that the gap for the module's missing classes covers. */
  private boolean awaitsCompiler(CoverageGap gap) {
    String file = gap.site().file();
    return KotlinText.isKotlin(file)
        && !read.kotlin().contains(file)
        && gaps.stream()
            .filter(other -> other.uncompiled() && moduleOf(other).equals(moduleOf(gap)))
            .anyMatch(other -> !hasOnlyData(other));
  }

  private boolean hasOnlyData(CoverageGap gap) {
    return kotlinOf(gap).allMatch(KotlinText::isOnlyData);
  }

  /** Returns the Kotlin files of its module that were not read. */
  private Stream<KotlinText> kotlinOf(CoverageGap gap) {
    SourceTree sources = read.withLibraries();
    return sources.files(FileKind.OTHER_JVM_SOURCE).stream()
        .filter(file -> KotlinText.isKotlin(file.path()) && !file.test())
        .filter(file -> read.units().modules().owning(file.path()).equals(moduleOf(gap)))
        .map(file -> sources.derived(file, KotlinText.OF_FILE));
  }

  private ApplicationModule moduleOf(CoverageGap gap) {
    return read.units().modules().owning(gap.site().file());
  }
}
