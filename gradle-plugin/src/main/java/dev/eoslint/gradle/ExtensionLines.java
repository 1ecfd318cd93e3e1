package dev.eoslint.gradle;

import java.util.List;

/** Tells the analysis what the extension says. */
final class ExtensionLines {
  private ExtensionLines() {}

  static void add(EoslintExtension extension, Lines lines) {
    lines.addIfSet("config", extension.getConfig().getAsFile());
    lines.addAll("configuration", extension.getConfiguration().getOrElse(List.of()));
    lines.addAll("excludes", extension.getExcludes().getOrElse(List.of()));
    lines.addAll("select", extension.getSelect().getOrElse(List.of()));
    lines.addAll("ignore", extension.getIgnore().getOrElse(List.of()));
    lines.addIfSet("includeTests", extension.getIncludeTests());
    lines.addIfSet("kafkaVersion", extension.getKafkaVersion());
    lines.addIfSet("minimumConfidence", extension.getMinimumConfidence());
    lines.addIfSet("minimumSeverity", extension.getMinimumSeverity());
    lines.addIfSet("strict", extension.getStrict());
    lines.addIfSet("readLibraries", extension.getReadLibraries());
    lines.addIfSet("noBaseline", extension.getNoBaseline());
    lines.addIfSet("changedSince", extension.getChangedSince());
    lines.addIfSet("failOn", extension.getFailOn());
    lines.addIfSet("failOnGaps", extension.getFailOnGaps());
    lines.addIfSet("failOnStaleBaseline", extension.getFailOnStaleBaseline());
    lines.addIfSet("failOnUnchecked", extension.getFailOnUnchecked());
    lines.addIfSet("failOnIncomplete", extension.getFailOnIncomplete());
    lines.addIfSet("showInfos", extension.getShowInfos());
    lines.addAll("formats", extension.getFormats().getOrElse(List.of()));
    lines.addIfSet("sarifFile", extension.getSarifFile().getAsFile());
    lines.addIfSet("jsonFile", extension.getJsonFile().getAsFile());
    lines.addIfSet("diff", extension.getDiff());
    lines.addIfSet("unsafe", extension.getUnsafe());
    lines.addIfSet("prune", extension.getPrune());
    lines.addAll("mapFormats", extension.getMapFormats().getOrElse(List.of()));
    lines.addIfSet("checkMap", extension.getCheckMap());
  }
}
