package dev.eoslint.reports;

import dev.eoslint.analyzer.lint.LintResult;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The map and the findings as one HTML file. User text enters it only as JSON, and its content
 * security policy allows nothing but its own script and styles.
 */
record MapHtmlReport(String toolVersion, View firstView, Commands commands) implements Report {

  /** What the page can open on. */
  enum View {
    MAP,
    FINDINGS
  }

  /** They share one scope, and each uses only those before it. */
  private static final List<String> SCRIPTS =
      List.of(
          "elements.js",
          "data.js",
          "diagram.js",
          "navigation.js",
          "timeline.js",
          "lists.js",
          "checks.js",
          "findings.js",
          "details.js",
          "page.js");

  private static final List<String> STYLES = List.of("page.css", "diagram.css", "timeline.css");
  private static final Pattern PLACEHOLDER = Pattern.compile("\\{\\{(\\w+)}}");

  @Override
  public void write(LintResult result, OutputStream out) throws IOException {
    String script = "'use strict';\n" + resources(SCRIPTS);
    String style = resources(STYLES);
    Map<String, String> parts =
        Map.of(
            "script", script,
            "scriptHash", hash(script),
            "style", style,
            "styleHash", hash(style),
            "data", data(result));
    String page =
        PLACEHOLDER
            .matcher(resources(List.of("page.html")))
            .replaceAll(
                it -> Matcher.quoteReplacement(Objects.requireNonNull(parts.get(it.group(1)))));
    out.write(page.getBytes(StandardCharsets.UTF_8));
    out.flush();
  }

  /** Without a {@code <}, nothing in the data can end its element. */
  private String data(LintResult result) throws IOException {
    ByteArrayOutputStream data = new ByteArrayOutputStream();
    JsonOutput.write(
        data,
        json ->
            new MapPageData(json.setPrettyPrinter(null), result, commands)
                .write(toolVersion, firstView));
    return data.toString(StandardCharsets.UTF_8).replace("<", "\\u003C");
  }

  private static String resources(List<String> names) throws IOException {
    StringBuilder text = new StringBuilder();
    for (String name : names) {
      try (InputStream in = MapHtmlReport.class.getResourceAsStream("page/" + name)) {
        text.append(
            new String(Objects.requireNonNull(in, name).readAllBytes(), StandardCharsets.UTF_8));
      }
    }
    // A browser hashes the text with line feeds, whatever the checkout had.
    return text.toString().replace("\r\n", "\n");
  }

  private static String hash(String text) {
    try {
      byte[] digest =
          MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8));
      return "sha256-" + Base64.getEncoder().encodeToString(digest);
    } catch (NoSuchAlgorithmException impossible) {
      throw new IllegalStateException("Every Java platform has SHA-256.", impossible);
    }
  }
}
