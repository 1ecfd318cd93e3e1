package dev.eoslint.analyzer.receiver;

import dev.eoslint.analyzer.model.Site;
import java.util.List;

/**
 * A method that handles requests.
 *
 * @param name its class and method
 * @param verbs its HTTP methods; none if it takes all
 * @param paths its paths, each with and without the context path of its application
 */
record HttpEndpoint(
    String name,
    Site site,
    List<String> verbs,
    List<UrlPath> paths,
    BoundHeaders headers,
    Application application) {

  boolean accepts(String verb) {
    return verbs.isEmpty() || verbs.contains(verb);
  }
}
