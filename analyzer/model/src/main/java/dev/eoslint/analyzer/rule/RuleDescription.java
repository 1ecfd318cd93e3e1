package dev.eoslint.analyzer.rule;

import dev.eoslint.analyzer.model.Api;
import dev.eoslint.analyzer.model.EvidenceClass;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A rule as reports and help texts show it.
 *
 * @param name the kebab-case name
 * @param title a short noun phrase
 * @param since the version of eoslint that brought it
 * @param severity its default severity
 * @param confidence its default confidence
 * @param kafkaVersions the Kafka client versions that it speaks of, for people
 * @param tags words that group it
 * @param page what people read about it
 * @param fixable whether its findings can have an automatic fix
 * @param otherSeverities the other severities that its findings can have, each with a clause that
 *     follows "if"
 */
@Api
public record RuleDescription(
    @Api String name,
    String title,
    String since,
    Severity severity,
    Confidence confidence,
    String kafkaVersions,
    List<String> tags,
    PageText page,
    boolean fixable,
    Map<Severity, String> otherSeverities) {

  /** Copies the tags, and the other severities in their order. */
  public RuleDescription {
    tags = List.copyOf(tags);
    otherSeverities = Collections.unmodifiableMap(new LinkedHashMap<>(otherSeverities));
  }

  /**
   * Reads the {@link RuleInfo} of {@code type}. Its page is {@code <name>.md}, which lies in {@code
   * pageFolder} on the class path of {@code type}.
   *
   * @param pageFolder absolute resource folder with a final slash: {@code /dev/eoslint/rules/}
   * @throws IllegalStateException when the annotation is missing
   */
  @Api
  public static RuleDescription of(Class<?> type, String pageFolder) {
    RuleInfo info = type.getAnnotation(RuleInfo.class);
    if (info == null) {
      throw new IllegalStateException(type.getName() + " has no @RuleInfo.");
    }
    return new RuleDescription(
        info.name(),
        info.title(),
        info.since(),
        info.severity(),
        info.confidence(),
        info.kafkaVersions(),
        List.of(info.tags()),
        new PageText.Resource(type, pageFolder + info.name() + ".md"),
        info.fixable(),
        otherSeveritiesOf(info));
  }

  private static Map<Severity, String> otherSeveritiesOf(RuleInfo info) {
    Map<Severity, String> conditions = new LinkedHashMap<>();
    conditions.put(Severity.ERROR, info.errorIf());
    conditions.put(Severity.WARNING, info.warningIf());
    conditions.put(Severity.INFO, infoIf(info));
    conditions.values().removeIf(String::isEmpty);
    return conditions;
  }

  private static String infoIf(RuleInfo info) {
    String lowering =
        Stream.of(info.evidence())
            .filter(each -> EvidenceTable.severityOf(each) == Severity.INFO)
            .map(EvidenceClass::word)
            .collect(Collectors.joining(", "));
    return lowering.isEmpty()
        ? info.infoIf()
        : (info.infoIf().isEmpty() ? "" : info.infoIf() + "; also if ")
            + "the run is not strict and the finding is of a less certain kind (%s)"
                .formatted(lowering);
  }

  /**
   * Returns the text under the first heading of the page: the summary paragraph.
   *
   * @throws IllegalStateException when the page is missing
   */
  public String summary() {
    String[] blocks = page.text().strip().split("\n\\s*\n", 3);
    return blocks.length < 2 ? title : blocks[1].replace('\n', ' ').strip();
  }

  /** Returns the address of the published page. */
  public String pageUrl() {
    return "https://eoslint.dev/rules/" + name;
  }
}
