package dev.eoslint.reports;

import dev.eoslint.analyzer.source.FreeText;
import dev.eoslint.analyzer.source.SecretNames;
import java.util.BitSet;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Tells which characters of a literal in code may be secret.
 *
 * <p>A statement, a message or an address shows what it is, so only the credentials in it are
 * secret. A lone word could be anything: it is public only where a call says what it is, by taking
 * it as its first argument. Whatever the code calls a credential is one.
 *
 * @param freeText the comments and literals of {@code source}, in order
 */
record LiteralSecrets(String source, List<FreeText> freeText) {

  private static final Pattern CREDENTIAL =
      Pattern.compile(
          "passw|passphrase|pwd|secret|token|credential|jaas|user[._-]?info|authorization"
              + "|(?:api|access|private|keystore|account)[._-]?key|-----BEGIN|://[^\\s/@]*+@",
          Pattern.CASE_INSENSITIVE);

  private static final Pattern NAME = Pattern.compile("[\\w.-]++");

  /** Code that handles credentials, though it may not name the argument that holds one. */
  private static final Pattern SECURITY =
      Pattern.compile(
          "(?i)auth(?!or(?!i))|log[io]n|(?<!as|de)sign(?!al)|crypt|cipher|hmac|hash(?!map|set)|digest|salt|bearer|cookie|jwt|(?:en|de)code|key(?:store|spec)?\\s*+[(=]");

  private static final Pattern FIRST_ARGUMENT = Pattern.compile("(?<![\\w>])[\\w>]++\\(\\s*+$");

  /** Keys and passwords are what APIs take as bytes or characters. */
  private static final Pattern TO_RAW_DATA =
      Pattern.compile("\\s*+\\.(?:getBytes|toCharArray|toByteArray)\\b");

  private static final Pattern ADDRESS = Pattern.compile("://|^(?:\\$\\{[\\w.-]++}|%s)?/");
  private static final Pattern SHOWS_ITS_KIND = Pattern.compile("\\s|" + ADDRESS);
  private static final Pattern WORD = Pattern.compile("(?:[\\p{L}\\d_./{}-]|\\$\\{|%[sd])*+[:=]?");
  private static final Pattern SEPARATOR = Pattern.compile("(?:[^\\p{L}\\d\\\\]|\\\\.){0,3}");

  /** A shorter word with a digit, such as {@code oauth2}, starts no key. */
  private static final int SHORTEST_KEY = 8;

  /** The alphabet of Base64 and of keys with a prefix, without the slash of a path. */
  private static final Pattern RUN = Pattern.compile("[A-Za-z\\d+_-]++");

  /** Digits among letters, long numbers and erratic capitals: not {@code v2} or {@code orderId}. */
  private static final Pattern GENERATED =
      Pattern.compile(
          "(?<![A-Za-z\\d])(?=[A-Za-z]*+\\d)[A-Za-z\\d]{6}|(?:[a-z][A-Z]{1,9}+[a-z]??){4}|[a-z]{24}|[A-Z]{16}");

  /** Group 1 is a name that gets a value, unless a parameter stands in for that. */
  private static final Pattern ASSIGNMENT =
      Pattern.compile(
          "(?<![\\w.-])(?=([\\w.-]++))(?:-[\\w.-]++\\s|[\\w.-]++[\\\\\"']*+\\s*+[=:>']|[\\w.-]++ \\\\?\")\\s*+(?!(?:\\?\\d*+|\\{}|%s|:\\w++)(?:[\\s,.;)&]|$))");

  /** Group 1 of each is a credential by the syntax around it. */
  private static final List<Pattern> EMBEDDED =
      Stream.of(
              "://(\\S{1,500})@",
              "(?<![^\\s'\"=])[\\w.-]++:(?!\\S{0,30}//)(\\S{1,500})@",
              "[?&;][\\w.-]++=(?![{%?])([^\\s&]++)",
              "(?i)\\b(?:bearer|basic|identified by) ++(\\S++)",
              "(?i)^(?:token|api.?key) (\\S++)$",
              "\\s(?:-[pua]|--user)\\s*+(\\S++)",
              "(?i)\\b(?:user|role) \\S++ (?:\\w++ ){0,3}password (\\S++)",
              "(?i)\\bpassword is:? (\\S++)$",
              "(?s)-----BEGIN(.*+)")
          .map(Pattern::compile)
          .toList();

  /**
   * From the first quote to the last, since the values of an INSERT stand apart from its columns.
   */
  private static final Pattern QUOTED = Pattern.compile("(?s)['\"](.*)['\"]");

  /** Returns the secret positions of {@code value}, the text between the quotes of a literal. */
  BitSet in(FreeText literal, String value) {
    BitSet secret = new BitSet();
    if (SEPARATOR.matcher(value).matches()) {
      return secret;
    }
    LiteralLead lead = LiteralLead.of(literal, source, freeText);
    if (isAllSecret(literal, value, lead)) {
      secret.set(0, value.length());
      return secret;
    }
    Stream.concat(
            EMBEDDED.stream(),
            Stream.of(QUOTED).filter(any -> isAboutCredentials(lead.statement() + value)))
        .flatMap(pattern -> pattern.matcher(value).results())
        .forEach(found -> secret.set(found.start(1), found.end(1)));
    // Where such a value ends depends on a syntax that is not known.
    ASSIGNMENT
        .matcher(value)
        .results()
        .filter(found -> namesSecret(found.group(1)))
        .findFirst()
        .ifPresent(found -> secret.set(found.end(), value.length()));
    markGenerated(value, secret);
    return secret;
  }

  private boolean isAllSecret(FreeText literal, String value, LiteralLead lead) {
    Matcher call = FIRST_ARGUMENT.matcher(lead.statement());
    boolean isFirstArgument = call.find();
    // In token = http.post("/tokens"), the secret is the answer.
    boolean isRequested = isFirstArgument && ADDRESS.matcher(value).find();
    if (hasNameOfSecret(isRequested ? call.group() : lead.takers())
        || TO_RAW_DATA.matcher(source).region(literal.end(), source.length()).lookingAt()) {
      return true;
    }
    if (SHOWS_ITS_KIND.matcher(value).find()) {
      // A passphrase follows the name of its user.
      return lead.takers().stripTrailing().endsWith(",") && isAboutCredentials(lead.takers());
    }
    return !isFirstArgument
        || isAboutCredentials(lead.statement())
        || !WORD.matcher(value).matches()
        || GENERATED.matcher(value).find();
  }

  /** A key can have slashes and dots, so all that follows it without a space may be part of it. */
  private static void markGenerated(String value, BitSet secret) {
    Matcher run = RUN.matcher(value);
    int end = 0;
    while (run.find(end)) {
      end = run.end();
      if (!secret.get(run.start()) && GENERATED.matcher(run.group()).find()) {
        boolean mayGoOn = run.group().length() >= SHORTEST_KEY;
        while (mayGoOn && end < value.length() && !Character.isWhitespace(value.charAt(end))) {
          end++;
        }
        secret.set(run.start(), end);
      }
    }
  }

  private static boolean namesSecret(String name) {
    return SecretNames.isSecret(name) || name.toLowerCase(Locale.ROOT).endsWith("authorization");
  }

  /** Returns whether a text has the name of a credential, or an address with one. */
  static boolean namesCredential(String text) {
    return CREDENTIAL.matcher(text).find() || hasNameOfSecret(text);
  }

  private static boolean isAboutCredentials(String text) {
    return namesCredential(text) || SECURITY.matcher(text).find();
  }

  private static boolean hasNameOfSecret(String text) {
    return NAME.matcher(text).results().anyMatch(name -> namesSecret(name.group()));
  }
}
