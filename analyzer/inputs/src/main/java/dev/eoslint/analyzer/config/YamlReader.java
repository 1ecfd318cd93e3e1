package dev.eoslint.analyzer.config;

import dev.eoslint.analyzer.source.Lines;
import dev.eoslint.analyzer.source.Notice;
import dev.eoslint.analyzer.source.SourceText;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads YAML, and JSON as the YAML that it is.
 *
 * <p>A broken document is left out with one notice, and the other documents of the file are still
 * read. In a template, which need not be YAML before it is rendered, lines that spoil a document
 * are passed over instead, and nothing is noted. A name that is written twice in a mapping is held
 * twice; most readers let the later one win, Spring Boot refuses to start.
 */
final class YamlReader implements ConfigReader {

  /** How many lines of one document of a template may be passed over. */
  private static final int MAXIMUM_SPOILT_LINES = 20;

  /** Gradle's {@code expand()} removes the backslash, which YAML rejects between double quotes. */
  private static final Pattern ESCAPED_DOLLAR = Pattern.compile("(?<!\\\\)\\\\(?=\\$)");

  /** A private-use character of the same width, so that positions stay. */
  private static final String BACKSLASH_MASK = "\uE002";

  private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{[^{}\\n]{1,200}}");

  /** What ends a plain scalar in a flow collection, and what stands for it in a placeholder. */
  private static final String INDICATORS = "{},";

  private static final String INDICATOR_MASKS = "\uE010\uE011\uE012";

  private final boolean json;

  /**
   * Creates a reader.
   *
   * @param json whether tabs may indent
   */
  YamlReader(boolean json) {
    this.json = json;
  }

  @Override
  public ConfigFile read(SourceText text) {
    return ReadBudget.read(text, budget -> read(text, budget));
  }

  /**
   * A program that fills in placeholders before it parses the text can have them in a flow list.
   */
  private ConfigFile read(SourceText text, ReadBudget budget) {
    String content = json ? text.content().replace('\t', ' ') : text.content();
    ConfigFile file = read(text, content, budget);
    Matcher placeholders = PLACEHOLDER.matcher(content);
    if (json || file.notices().isEmpty() || !file.refusals().isEmpty() || !placeholders.find()) {
      return file;
    }
    String masked =
        placeholders.replaceAll(
            each -> Matcher.quoteReplacement(translate(each.group(), INDICATORS, INDICATOR_MASKS)));
    ConfigFile filled = read(text, masked, budget);
    return filled.notices().isEmpty()
        ? filled.mapValues(value -> translate(value, INDICATOR_MASKS, INDICATORS))
        : file;
  }

  private static String translate(String text, String from, String to) {
    String result = text;
    for (int i = 0; i < from.length(); i++) {
      result = result.replace(from.charAt(i), to.charAt(i));
    }
    return result;
  }

  private ConfigFile read(SourceText text, String content, ReadBudget budget) {
    TemplateText template = TemplateText.of(content);
    List<ConfigDocument> documents = new ArrayList<>();
    List<Notice> notices = new ArrayList<>();
    Matcher escapes = ESCAPED_DOLLAR.matcher(template.masked());
    boolean escaped = !json && escapes.find();
    String masked = escaped ? escapes.replaceAll(BACKSLASH_MASK) : template.masked();
    List<Notice> refusals = new ArrayList<>();
    for (Chunk chunk : chunks(masked, budget)) {
      readChunk(chunk, text, template, budget, documents)
          .ifPresent(failure -> {
            Notice notice = notice(failure, text);
            notices.add(notice);
            if (failure.isPastLimit()) {
              refusals.add(notice);
            }
          });
    }
    ConfigFile file = new ConfigFile(documents, notices, refusals);

    return escaped ? file.mapValues(value -> value.replace(BACKSLASH_MASK, "\\")) : file;
  }

  private static Notice notice(UnreadableYamlException failure, SourceText text) {
    int offset = Math.min(failure.offset(), text.content().length());
    return new Notice(
        Notice.Level.INCOMPLETE,
        text.site(offset, offset),
        "The document %s: %s."
            .formatted(
                failure.isPastLimit() ? "is past a limit of eoslint" : "could not be read",
                failure.problem()));
  }

  /** Adds the documents of a chunk, and returns what is to be noted of it. */
  private static Optional<UnreadableYamlException> readChunk(
      Chunk chunk,
      SourceText text,
      TemplateText template,
      ReadBudget budget,
      List<ConfigDocument> documents) {
    String content = chunk.content();
    for (int attempt = 0; attempt <= MAXIMUM_SPOILT_LINES; attempt++) {
      int before = documents.size();
      Optional<UnreadableYamlException> failure =
          readDocuments(content, chunk.start(), text, template, budget, documents);
      if (failure.isEmpty() || failure.get().isPastLimit() || !template.isTemplate()) {
        return failure;
      }
      documents.subList(before, documents.size()).clear();
      content = withoutLineAt(content, failure.get().offset() - chunk.start());
    }
    return Optional.empty();
  }

  private static Optional<UnreadableYamlException> readDocuments(
      String content,
      int start,
      SourceText text,
      TemplateText template,
      ReadBudget budget,
      List<ConfigDocument> documents) {
    YamlComposer composer = new YamlComposer(content, start, budget);
    try {
      Optional<YamlNode> root = composer.next();
      while (root.isPresent()) {
        List<ConfigEntry> entries = new YamlFlattener(text, template, budget).flatten(root.get());
        if (!entries.isEmpty()) {
          documents.add(new ConfigDocument(text.path(), documents.size(), entries));
        }
        root = composer.next();
      }
      return Optional.empty();
    } catch (UnreadableYamlException e) {
      return Optional.of(e);
    }
  }

  /** Blanks the last line that holds anything and starts at or before {@code offset}. */
  private static String withoutLineAt(String content, int offset) {
    int end = Lines.endOf(content, offset);
    while (end > 0 && Character.isWhitespace(content.charAt(end - 1))) {
      end--;
    }
    int start = Lines.startOf(content, end);
    return content.substring(0, start) + " ".repeat(end - start) + content.substring(end);
  }

  /** Splits a text at its document markers, which YAML knows in the first column only. */
  private static List<Chunk> chunks(String content, ReadBudget budget) {
    List<Chunk> chunks = new ArrayList<>();
    int chunkStart = 0;
    boolean onlyDirectives = true;
    int lineStart = 0;
    while (lineStart < content.length()) {
      int lineEnd = Lines.endOf(content, lineStart);
      String line = content.substring(lineStart, lineEnd);
      if (isDocumentMarker(line)) {
        budget.addNodes(1);
        if (!onlyDirectives) {
          chunks.add(new Chunk(content.substring(chunkStart, lineStart), chunkStart));
          chunkStart = lineStart;
        }
        onlyDirectives = false;
      } else if (!line.isBlank() && line.charAt(0) != '%' && line.charAt(0) != '#') {
        onlyDirectives = false;
      }
      lineStart = lineEnd + 1;
    }
    chunks.add(new Chunk(content.substring(chunkStart), chunkStart));
    return chunks;
  }

  private static boolean isDocumentMarker(String line) {
    return line.startsWith("---") && (line.length() == 3 || Character.isWhitespace(line.charAt(3)));
  }

  /**
   * A part of the text that can be parsed alone.
   *
   * @param start offset of its first character
   */
  private record Chunk(String content, int start) {}
}
