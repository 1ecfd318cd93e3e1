package dev.eoslint.analyzer.baseline;

import dev.eoslint.analyzer.config.ConfigEntry;
import dev.eoslint.analyzer.config.ConfigReaders;
import dev.eoslint.analyzer.frontend.java.parse.JavaFileParser;
import dev.eoslint.analyzer.frontend.java.scan.Span;
import dev.eoslint.analyzer.frontend.java.scan.Tokens;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.ir.TypeDeclaration;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.kotlin.KotlinText;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.rule.Finding;
import dev.eoslint.analyzer.source.DeepStack;
import dev.eoslint.analyzer.source.Derivation;
import dev.eoslint.analyzer.source.FileKind;
import dev.eoslint.analyzer.source.SourceFile;
import dev.eoslint.analyzer.source.SourceText;
import dev.eoslint.analyzer.source.SourceTree;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.CRC32;

/** Computes the keys of findings from their sources. */
public final class FindingKeys {

  private static final Pattern WHITESPACE = Pattern.compile("\\s+");
  private static final Pattern LIST_INDEX = Pattern.compile("\\[\\d+]");

  /** Any other key, such as a URL, could contain a credential. */
  private static final Pattern PLAIN_KEY = Pattern.compile("[\\w.\\[\\]-]{1,200}");

  private static final Derivation<Function<Site, Anchor>> ANCHORS =
      (file, text) -> anchorsIn(file, text.forChecksums());

  private FindingKeys() {}

  /**
   * Returns the key of each finding, in the order of the findings.
   *
   * @param checks gives the undecided main checks of a place that was not checked, and none for
   *     other findings
   */
  public static Map<Finding, FindingKey> of(
      List<Finding> findings,
      SourceTree sources,
      Function<Finding, Extent> extents,
      Function<Finding, List<String>> checks) {
    return DeepStack.call(() -> {
      Map<Finding, FindingKey> keys = new LinkedHashMap<>();
      for (Finding finding : findings) {
        Site site = finding.site();
        Anchor anchor =
            sources
                .file(site.file())
                .map(file -> sources.derived(file, ANCHORS).apply(site))
                .orElse(new Anchor("", ""));
        Optional<Review> review =
            Optional.of(checks.apply(finding))
                .filter(names -> !names.isEmpty())
                .map(names -> new Review(names, anchor.value().get()));
        keys.put(
            finding,
            new FindingKey(
                site.file(),
                finding.rule(),
                anchor.symbol(),
                checksumOf(anchor.code()),
                Optional.of(extents.apply(finding).withReview(review))));
      }
      return Collections.unmodifiableMap(keys);
    });
  }

  private static Function<Site, Anchor> anchorsIn(SourceFile file, SourceText text) {
    if (file.kind() == FileKind.JAVA) {
      List<TypeDeclaration> types = new JavaFileParser().parseDeclarations(text).types();
      return site ->
          new Anchor(
              text.inChecksum(symbolIn(types, site).orElse("")),
              text.inChecksum(withoutComments(text, site)));
    }
    if (KotlinText.isKotlin(file.path())) {
      KotlinText kotlin = new KotlinText(text);
      return site ->
          new Anchor(
              kotlin.around(site).stream()
                  .map(KotlinText.Declaration::name)
                  .collect(Collectors.joining(".")),
              kotlin.withoutComments(
                  text.offset(site.startLine(), site.startColumn()),
                  text.offset(site.endLine(), site.endColumn())));
    }
    List<ConfigEntry> entries =
        ConfigReaders.read(file, text).stream().flatMap(content -> content.entries()).toList();
    return site ->
        entries.stream()
            .filter(entry -> entry.site().contains(site))
            .findFirst()
            .map(entry -> anchorOf(entry, site, text))
            .orElseGet(() -> anchorOfLine(site.startLine(), text));
  }

  private static Anchor anchorOfLine(int line, SourceText text) {
    return new Anchor("", text.line(line), () -> valueOf(text.line(line), line, text));
  }

  private static Anchor anchorOf(ConfigEntry entry, Site site, SourceText text) {
    String key = LIST_INDEX.matcher(entry.key()).replaceAll("");
    String symbol = PLAIN_KEY.matcher(key).matches() ? key : "";
    String code = key + "=" + entry.value();
    int line = site.startLine();
    if (line > entry.valueSite().startLine()) {
      // The entry embeds a file or a script, whose other settings may change.
      return new Anchor(symbol, code, anchorOfLine(line, text).value());
    }
    return entry.site().endLine() > line
        ? new Anchor(symbol, code)
        : new Anchor(symbol, code, () -> valueOf(code, line, text));
  }

  /**
   * Returns the checksum of a setting, followed by that of its other lines. One checksum of both
   * would reveal more about the setting's line than the key already does.
   */
  private static String valueOf(String code, int line, SourceText text) {
    String rest = new ValueLines(text.withoutComments()).around(line);
    return checksumOf(code) + (rest.isBlank() ? "" : checksumOf(rest));
  }

  private static Optional<String> symbolIn(List<TypeDeclaration> types, Site site) {
    return types.stream()
        .filter(type -> type.site().contains(site))
        .findFirst()
        .map(type ->
            type.name()
                + symbolIn(type.memberTypes(), site)
                    .or(() -> memberOf(type, site))
                    .map("."::concat)
                    .orElse(""));
  }

  private static Optional<String> memberOf(TypeDeclaration type, Site site) {
    return Stream.concat(
            type.methods().stream()
                .filter(method -> !method.isGenerated() && method.site().contains(site))
                .map(Method::name),
            type.fields().stream().filter(field -> field.site().contains(site)).map(Variable::name))
        .findFirst();
  }

  private static String withoutComments(SourceText text, Site site) {
    int start = text.offset(site.startLine(), site.startColumn());
    int end = text.offset(site.endLine(), site.endColumn());
    Tokens tokens = Tokens.of(text, new Span(start, end));
    return IntStream.range(0, tokens.count()).mapToObj(tokens::text).collect(Collectors.joining());
  }

  /** Returns the symbol that a finding at {@code site} would have. */
  static String symbolAt(Site site, SourceFile file, SourceTree sources) {
    return DeepStack.call(() -> sources.derived(file, ANCHORS).apply(site).symbol());
  }

  static String checksumOf(String code) {
    CRC32 crc = new CRC32();
    crc.update(WHITESPACE.matcher(code).replaceAll("").getBytes(StandardCharsets.UTF_8));
    return HexFormat.of().toHexDigits((short) crc.getValue());
  }

  /** What identifies a place. Its {@code value} is only computed for a {@link Review}. */
  private record Anchor(String symbol, String code, Supplier<String> value) {
    Anchor(String symbol, String code) {
      this(symbol, code, () -> checksumOf(code));
    }
  }
}
