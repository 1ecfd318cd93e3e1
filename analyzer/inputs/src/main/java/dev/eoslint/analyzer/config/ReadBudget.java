package dev.eoslint.analyzer.config;

import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.Notice;
import dev.eoslint.analyzer.source.SourceText;
import java.util.List;
import java.util.function.Function;

/**
 * Bounds the memory that one configuration file takes. A file past a limit is refused as a whole,
 * so its settings count as unknown rather than missing.
 */
final class ReadBudget {

  /** SnakeYAML's default limit for a document. */
  static final int MAX_LENGTH = 3 << 20;

  static final int MAX_NODES = 200_000;

  /** Flat keys repeat their parents and aliases their anchors, so they can outgrow the file. */
  static final int MAX_FLAT_LENGTH = 16 << 20;

  private int nodes;
  private long flatLength;

  /** Returns the result of {@code reader}, or an incomplete file if it exceeds the budget. */
  static ConfigFile read(SourceText text, Function<ReadBudget, ConfigFile> reader) {
    try {
      if (text.content().length() > MAX_LENGTH) {
        throw new ExceededException("is larger than " + (MAX_LENGTH >> 20) + " MiB");
      } else if (text.isBinary()) {
        throw new ExceededException(SourceText.NOT_TEXT);
      }
      return reader.apply(new ReadBudget());
    } catch (ExceededException exceeded) {
      String message = "The file " + exceeded.getMessage() + " and was not analyzed.";
      List<Notice> refusal =
          List.of(new Notice(Notice.Level.INCOMPLETE, Site.startOf(text.path()), message));
      return new ConfigFile(List.of(), refusal, refusal);
    }
  }

  /** Counts keys, values, collections or documents. */
  void addNodes(int count) {
    nodes += count;
    if (nodes > MAX_NODES) {
      throw new ExceededException("has more than " + MAX_NODES + " keys and values");
    }
  }

  void addFlatText(String text) {
    flatLength += text.length();
    if (flatLength > MAX_FLAT_LENGTH) {
      throw new ExceededException("expands to more than " + (MAX_FLAT_LENGTH >> 20) + " MiB");
    }
  }

  private static final class ExceededException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    ExceededException(String limit) {
      super(limit);
    }
  }
}
