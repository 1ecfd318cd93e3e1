package dev.eoslint.analyzer.lint;

import java.net.URI;
import java.net.URISyntaxException;
import java.util.Optional;

/**
 * Where the rule pages are published.
 *
 * @param template an HTTP or HTTPS URL; the rule name replaces {@code {rule}} in it, or is appended
 *     as the last path segment
 */
public record DocsUrl(String template) {

  private static final String RULE = "{rule}";

  /** Returns empty unless {@code template} is an HTTP or HTTPS URL without credentials. */
  public static Optional<DocsUrl> parse(String template) {
    DocsUrl url = new DocsUrl(template);
    try {
      URI page = new URI(url.pageOf("rule"));
      boolean web = "https".equals(page.getScheme()) || "http".equals(page.getScheme());
      return web && page.getHost() != null && page.getUserInfo() == null
          ? Optional.of(url)
          : Optional.empty();
    } catch (URISyntaxException malformed) {
      return Optional.empty();
    }
  }

  /** Returns the URL of the page of {@code rule}. */
  public String pageOf(String rule) {
    if (template.contains(RULE)) {
      return template.replace(RULE, rule);
    }
    return template + (template.endsWith("/") ? "" : "/") + rule;
  }

  /** Returns the part of the URL that precedes the rule name. */
  public String base() {
    return template.contains(RULE) ? template.substring(0, template.indexOf(RULE)) : template;
  }
}
