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

  private static final Pattern ENDPOINTS =
      Pattern.compile("@((Get|Post|Put|Patch|Delete|Request)Mapping|GET|POST|PUT|PATCH|DELETE)\\b");

  /** A header that is asked for, as opposed to one that a parameter binds. */
  private static final Pattern ASKS_FOR_HEADER =
      Pattern.compile("getHeader|[hH]eaders\\(\\)|\\.get(First)?\\(");

  private static final Pattern CURRENT_REQUEST = Pattern.compile("\\bRequestContextHolder\\b");

  /**
   * Returns whether a request to {@code endpoint} has this header read: by a parameter, or by code
   * such as a filter, which names it or uses a class that does. Its name in a resource counts too.
   */
  boolean read(HeaderName header, HttpEndpoint endpoint) {
    if (endpoint.headers().include(header)) {
      return true;
    }
    List<SourceFile> readers = serverCode().filter(file -> readsFor(endpoint, file)).toList();
    return naming(header.exact())
        .anyMatch(file ->
            !Application.isCode(file)
                || readers.contains(file)
                || readers.stream().anyMatch(reader -> holds(reader, typeOf(file))));
  }

  /** The code of a controller only sees the request of an endpoint that hands it over. */
  private boolean readsFor(HttpEndpoint endpoint, SourceFile file) {
    if (!holds(file, ENDPOINTS)) {
      return holds(file, READS_HEADER);
    }
    return file.path().equals(endpoint.site().file())
        && (endpoint.headers().hasRequest() || holds(file, CURRENT_REQUEST))
        && holds(file, ASKS_FOR_HEADER);
  }

  /** Returns whether its code or its resources have the header or a look-alike. */
  boolean mention(HeaderName header) {
    return naming(header.spellings()).findAny().isPresent();
  }

  /** Returns a clause on the first file that names the header, or only a constant for it. */
  Optional<String> otherNaming(HeaderName header) {
    Pattern literal =
        Pattern.compile(
            "\"(x[-_])?" + header.spellings().pattern() + "\"", Pattern.CASE_INSENSITIVE);
    // A controller's other uses of the name are seen, but not what an annotation does with it.
    Pattern inOwnAnnotation =
        Pattern.compile(
            "@(?!Request|Header|Query|Path|Parameter|\\w+Mapping)\\w+\\([^()]*"
                + header.exact().pattern(),
            Pattern.CASE_INSENSITIVE);
    Stream<SourceFile> byConstant =
        naming(literal).findAny().isPresent()
            ? Stream.empty()
            : serverCode()
                .filter(file ->
                    !holds(file, ENDPOINTS)
                        && holds(file, READS_HEADER)
                        && holds(file, header.spellings()));
    return Stream.concat(
            naming(header.exact())
                .filter(file -> !holds(file, ENDPOINTS) || holds(file, inOwnAnnotation)),
            byConstant)
        .map(file -> "%s names it".formatted(file.name()))
        .min(Comparator.naturalOrder());
  }

  /** Returns a clause on the first file that can read a header without naming it. */
  Optional<String> readingOfAnyHeader() {
    return serverCode()
        .filter(file -> holds(file, READS_ANY_HEADER))
        .map(file -> "%s reads headers without naming them".formatted(file.name()))
        .min(Comparator.naturalOrder());
  }

  private Stream<SourceFile> naming(Pattern header) {
    return application.files().filter(file -> holds(file, header));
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
