package dev.eoslint.analyzer.receiver;

import dev.eoslint.analyzer.source.SourceFile;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** What the text of an application does with the headers of the requests that it gets. */
record HeaderUses(Application application) {

  private static final Pattern SERVER_CODE =
      Pattern.compile(
          "\\b(RequestHeader|HeaderParam|RestHeader|(Http)?ServletRequest|Server(Http)?Request"
              + "|ServerWebExchange|ContainerRequestContext|(Native)?WebRequest|RoutingContext"
              + "|RestController|Controller)\\b|\\.ws\\.rs\\b");
  private static final Pattern CLIENT_INTERFACE =
      Pattern.compile("@(FeignClient|RegisterRestClient|(Http|Post|Put|Patch)Exchange)\\b");
  private static final Pattern CLASS = Pattern.compile("(?<!\\.)\\bclass\\s");
  private static final Pattern READS_HEADER =
      Pattern.compile("RequestHeader|HeaderParam|RestHeader|getHeader|[hH]eaders\\(\\)");

  /** All headers at once, or one whose name is in a variable or a setting. */
  private static final Pattern READS_ANY_HEADER =
      Pattern.compile(
          String.join(
              "|",
              "\\bget(HeaderNames|RequestHeaders)\\(\\)(?!\\s*\\{)",
              "@RequestHeader(\\([^()]*\\))?\\s+(final\\s+)?[\\w.]*(Map|HttpHeaders)\\b",
              "@RequestHeader\\([^()]*\\$\\{",
              "@Context\\s+(private\\s+)?HttpHeaders\\b",
              "Mapping\\b[^;]{0,400}?[(,]\\s*(Http|Request)Entity<",
              "([rR]eq(uest)?(\\(\\))?|[cC]ontext|ctx)\\s*\\.(getHeaders|headers)\\(\\)"
                  + "(?!\\s*\\.(get|first|set|add|put|contains|remove|content|accept|header\\())",
              "\\b(getHeaders?|getHeaderString|getHeaders\\(\\)\\s*\\.getFirst)"
                  + "\\(\\s*(this\\.)?[a-z]\\w*(\\.[a-z]\\w*)*+\\s*[()]"));

  /** Returns whether its code or its resources name the header. */
  boolean name(HeaderName header) {
    return naming(header).findAny().isPresent();
  }

  /**
   * Returns whether it names the header in its resources, in code that reads headers, or in a class
   * that such code refers to. This serves an application that also holds the sending code, which
   * always names the header.
   */
  boolean nameForReading(HeaderName header) {
    List<SourceFile> readers = serverCode().filter(file -> holds(file, READS_HEADER)).toList();
    return naming(header)
        .anyMatch(
            file ->
                !Application.isCode(file)
                    || readers.contains(file)
                    || readers.stream().anyMatch(reader -> holds(reader, typeOf(file))));
  }

  /** Returns a clause on the first file that can read a header without naming it. */
  Optional<String> readingOfAnyHeader() {
    return serverCode()
        .filter(file -> holds(file, READS_ANY_HEADER))
        .map(file -> "%s reads headers without naming them".formatted(file.name()))
        .min(Comparator.naturalOrder());
  }

  private Stream<SourceFile> naming(HeaderName header) {
    return application.files().filter(file -> holds(file, header.spellings()));
  }

  private Stream<SourceFile> serverCode() {
    return application
        .files()
        .filter(file -> Application.isCode(file) && holds(file, SERVER_CODE))
        .filter(file -> !holds(file, CLIENT_INTERFACE) || holds(file, CLASS));
  }

  private static Pattern typeOf(SourceFile file) {
    return Pattern.compile("\\b" + Pattern.quote(file.name().split("\\.", 2)[0]) + "\\b");
  }

  private boolean holds(SourceFile file, Pattern pattern) {
    return application.repository().holds(file, pattern);
  }
}
