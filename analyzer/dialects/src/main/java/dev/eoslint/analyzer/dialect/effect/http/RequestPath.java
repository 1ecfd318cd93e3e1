package dev.eoslint.analyzer.dialect.effect.http;

import dev.eoslint.analyzer.dialect.effect.call.Draft;
import dev.eoslint.analyzer.dialect.effect.guard.Store;
import dev.eoslint.analyzer.dialect.effect.guard.StoredReads;
import dev.eoslint.analyzer.dialect.effect.origin.ValueOrigins;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.state.ConfigMap;
import dev.eoslint.analyzer.engine.state.HeapObject;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.knowledge.names.Guess;
import dev.eoslint.analyzer.knowledge.names.Words;
import dev.eoslint.analyzer.model.FailureDomain;
import dev.eoslint.analyzer.model.Value;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The address of a request with its URI variables, and without its query, which may hold a time or
 * a signature.
 */
record RequestPath(Draft draft, State state) {
  ValueOrigins origins() {
    AbstractValue url = url();
    List<Value> parts =
        url.asValue() instanceof Value.Composite composite
            ? composite.parts()
            : List.of(url.asValue());
    Value path =
        Value.concatenation(
            parts.stream()
                .takeWhile(part -> part.text().filter(text -> text.contains("?")).isEmpty())
                .toList());
    return ValueOrigins.ofAll(
        Stream.concat(
                Stream.of(AbstractValue.of(path).withSources(url.sources())),
                Stream.concat(draft.identity().stream(), variables()))
            .toList(),
        state);
  }

  Store place() {
    return StoredReads.placeOf(FailureDomain.REMOTE_SERVICE, List.of(url()));
  }

  /** Returns whether the path ends in a variable, such as an id, or in a status. */
  boolean endsInResource() {
    List<String> segments = segments();
    String last = segments.isEmpty() ? "" : segments.get(segments.size() - 1);
    return segments.size() > 1
        && (last.contains("{") || Words.of(last).stream().anyMatch(Guess.STATUS_WORD::matches));
  }

  /** Returns the segments of the path that are the same in each request. */
  Stream<String> fixedSegments() {
    return segments().stream().skip(1).filter(segment -> !segment.contains("{"));
  }

  /** Returns the names of the variables in the path, and of the parameters in the query. */
  Stream<String> parameterNames() {
    String[] parts = template().split("\\?", 2);
    return Stream.concat(
        segments().stream().filter(segment -> segment.contains("{")),
        Stream.of(parts)
            .skip(1)
            .flatMap(query -> Stream.of(query.split("&", -1)))
            .map(parameter -> parameter.split("=", 2)[0]));
  }

  /**
   * Returns the host, or an empty text if the client supplies it, and then each segment of the
   * path.
   */
  private List<String> segments() {
    String path =
        template().split("[?#]", 2)[0].replaceFirst("^\\w+://", "").replaceFirst("/+$", "");
    return List.of(path.split("/", -1));
  }

  private String template() {
    return template(url());
  }

  /** Returns an address with braces for each part that is not known. */
  static String template(AbstractValue address) {
    Value url = address.asValue();
    return (url instanceof Value.Composite composite ? composite.parts() : List.of(url))
        .stream().map(part -> part.textByDefault().orElse("{}")).collect(Collectors.joining());
  }

  private AbstractValue url() {
    return draft.url().orElseGet(AbstractValue::opaque);
  }

  private Stream<AbstractValue> variables() {
    String template = url().asValue().display().replace("${", "").split("\\?", 2)[0];
    return draft.urlVariables().stream()
        .flatMap(given ->
            Stream.concat(
                state.objects(given, ConfigMap.class).stream()
                    .flatMap(map -> map.entries().entrySet().stream())
                    .filter(entry -> template.contains("{" + entry.getKey()))
                    .map(entry -> entry.getValue().value()),
                state.objects(given, HeapObject.Sequence.class).stream()
                    .flatMap(list -> list.elements().stream())
                    .limit(template.chars().filter(each -> each == '{').count())));
  }
}
