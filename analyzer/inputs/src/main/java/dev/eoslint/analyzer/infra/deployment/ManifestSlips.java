package dev.eoslint.analyzer.infra.deployment;

import dev.eoslint.analyzer.infra.workload.ManifestScan;
import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.source.SourceText;
import java.text.Normalizer;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds typing slips that leave a manifest readable, but hide its workload. */
final class ManifestSlips {

  private static final Pattern KIND =
      Pattern.compile("(?m)^kind:[ \\t]++[\"']?([^\\s\"'{#]{1,40})");
  private static final Pattern NO_LETTER = Pattern.compile("\\P{L}");

  /** A template need not be YAML, so its reader passes over such a line without a notice. */
  private static final Pattern NO_BREAK_SPACE = Pattern.compile("(?m)^[ -]*+([a-z]\\w*+):\\xA0");

  private ManifestSlips() {}

  /** Returns a gap for the first slip in a Kubernetes manifest; empty for any other YAML. */
  static Optional<CoverageGap> in(SourceText text) {
    String content = text.withoutComments().content();
    if (!content.contains("apiVersion:")) {
      return Optional.empty();
    }
    Matcher kind = KIND.matcher(content);
    while (kind.find()) {
      String written = kind.group(1);
      Optional<String> meant =
          ManifestScan.kindSpelled(
              NO_LETTER
                  .matcher(Normalizer.normalize(written, Normalizer.Form.NFKC))
                  .replaceAll(""));
      if (meant.isPresent() && !meant.get().equals(written)) {
        return gap(
            text,
            kind,
            "Kubernetes has no kind '%s', so this manifest was not read.".formatted(written),
            "Write '%s', or exclude the file.".formatted(meant.get()));
      }
    }
    Matcher space = NO_BREAK_SPACE.matcher(content);
    return content.indexOf('\u00A0') >= 0 && ManifestScan.mayMatter(text) && space.find()
        ? gap(
            text,
            space,
            "A no-break space follows '%s:', so YAML has no such key.".formatted(space.group(1)),
            "Replace it with a plain space, or exclude the file.")
        : Optional.empty();
  }

  private static Optional<CoverageGap> gap(
      SourceText text, Matcher slip, String reason, String remedy) {
    return Optional.of(
        new CoverageGap(
            text.site(slip.start(1), slip.end(1)),
            CoverageGap.Kind.UNREADABLE_FILE,
            reason,
            remedy));
  }
}
