package dev.eoslint.analyzer.infra.image;

import dev.eoslint.analyzer.config.DockerInstruction;
import dev.eoslint.analyzer.config.DockerInstruction.Text;
import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.source.SourceText;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Predicate;

/**
 * A Dockerfile as a build without a target sees it.
 *
 * @param image its last stage
 * @param gaps what could not be read
 */
public record Dockerfile(Image image, List<CoverageGap> gaps) {
  private static final int MAX_INSTRUCTIONS = 1_000;

  /**
   * Reads any text.
   *
   * @param mayBePassed whether the build may replace the default of an {@code ARG}
   */
  public static Dockerfile read(SourceText file, Predicate<String> mayBePassed) {
    Image global = new Image("");
    List<DockerInstruction> instructions = DockerInstruction.in(file);
    if (instructions.size() > MAX_INSTRUCTIONS) {
      return new Dockerfile(
          global,
          List.of(
              gap(
                  instructions.get(MAX_INSTRUCTIONS),
                  "The Dockerfile has more than "
                      + MAX_INSTRUCTIONS
                      + " instructions and was not read.")));
    }
    Map<String, Image> stages = new HashMap<>();
    List<CoverageGap> gaps = new ArrayList<>();
    Image stage = global;
    for (DockerInstruction instruction : instructions) {
      Text text = instruction.arguments();
      switch (instruction.keyword()) {
        case "FROM" -> stage = from(text, global, stages);
        case "ARG" -> stage.declareArguments(text, global, mayBePassed);
        case "ENTRYPOINT" -> stage.setEntrypoint(text);
        case "WORKDIR" -> stage.setWorkingFolder(text);
        case "CMD" -> stage.setCommand(text);
        case "ENV" -> {
          if (Image.hasUnclosedQuote(text)) {
            gaps.add(
                gap(instruction, "This ENV has a quote that is never closed, and was not read."));
          } else {
            stage.setVariables(text);
          }
        }
        case "ADD", "COPY", "RUN" ->
            UnreadSettings.in(
                    text.written() + "\n" + instruction.hereDocuments(), instruction.site())
                .ifPresent(stage::addUnread);
        default -> {}
      }
    }
    gaps.addAll(stage.unread());
    return new Dockerfile(stage, List.copyOf(gaps));
  }

  private static Image from(Text text, Image global, Map<String, Image> stages) {
    List<String> words =
        Image.argumentsOf(text).stream()
            .map(Text::written)
            .filter(word -> !word.startsWith("--"))
            .map(word ->
                global.expanded(word, text.site()).text().orElse(word).toLowerCase(Locale.ROOT))
            .toList();
    String base = words.isEmpty() ? "" : words.get(0);
    Image earlier = stages.get(base);
    Image stage = earlier == null ? new Image(base) : earlier.nextStage();
    if (words.size() == 3) {
      stages.put(words.get(2), stage);
    }
    return stage;
  }

  private static CoverageGap gap(DockerInstruction at, String reason) {
    return new CoverageGap(
        at.site(),
        CoverageGap.Kind.UNREADABLE_FILE,
        reason,
        "Fix the file so that its variables are checked, or exclude it.");
  }
}
