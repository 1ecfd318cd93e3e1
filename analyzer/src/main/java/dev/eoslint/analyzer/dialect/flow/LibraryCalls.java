package dev.eoslint.analyzer.dialect.flow;

import dev.eoslint.analyzer.dialect.delivery.Ports;
import dev.eoslint.analyzer.dialect.effect.idempotency.IdempotencyNames;
import dev.eoslint.analyzer.dialect.inject.ConstantNames;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.engine.state.Sources;
import dev.eoslint.analyzer.facts.CallMeanings.Place;
import dev.eoslint.analyzer.model.CallStep;
import dev.eoslint.analyzer.model.Site;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The library calls of one execution, with what only their operands show. */
final class LibraryCalls {
  private static final Pattern PARSES =
      Pattern.compile("parse.*|readValue|readTree|fromJson|deserialize|decode");
  private static final Set<String> HEADERS =
      Set.of("header", "setHeader", "addHeader", "set", "add", "setRequestProperty");

  private final Map<Site, Map<List<CallStep>, Call>> calls = new HashMap<>();
  private final Set<Integer> separateTemplates = new HashSet<>();

  /** What the operands of a call make of it. */
  enum Role {
    NONE,
    PARSES_RECORD,
    SETS_KEY,
    COMMAND,
    /** A transaction template that does not join. */
    NEW_TRANSACTION
  }

  /** A call. Its type is qualified, and empty if it is not known. */
  record Call(String type, String method, int arguments, Role role, Frame frame) {
    String simpleType() {
      return type.substring(type.lastIndexOf('.') + 1);
    }

    String name() {
      return type.isEmpty() ? method : simpleType() + "." + method;
    }
  }

  void add(Invocation call) {
    if (call.method().startsWith("setPropagationBehavior")
        && ConstantNames.areGivenTo(call, "REQUIRES_NEW")) {
      call.receiver().ifPresent(template -> separateTemplates.addAll(template.references()));
    }
    Map<List<CallStep>, Call> here =
        calls.computeIfAbsent(call.site(), site -> new LinkedHashMap<>());
    here.computeIfAbsent(
        call.frame().path(),
        path ->
            new Call(
                call.typeName(),
                call.method(),
                call.arguments().size(),
                roleOf(call),
                call.frame()));
  }

  private Role roleOf(Invocation call) {
    String method = call.method();
    if (PARSES.matcher(method).matches()
        && !Sources.ofAll(call.arguments(), call.state()).isEmpty()) {
      return Role.PARSES_RECORD;
    } else if (HEADERS.contains(method)
        && call.arguments().size() == 2
        && call.arguments().get(0).text().filter(IdempotencyNames::isKeyHeader).isPresent()) {
      return Role.SETS_KEY;
    } else if (!separateTemplates.isEmpty()
        && call.receiver().stream()
            .flatMap(each -> each.references().stream())
            .anyMatch(separateTemplates::contains)) {
      return Role.NEW_TRANSACTION;
    }
    return Ports.isCommand(call) ? Role.COMMAND : Role.NONE;
  }

  Optional<Call> at(Place place) {
    return Optional.ofNullable(calls.getOrDefault(place.site(), Map.of()).get(place.path()));
  }

  /** Returns the call at {@code site} in each context. */
  Stream<Call> all() {
    return calls.values().stream().flatMap(each -> each.values().stream());
  }

  Stream<Call> at(Site site) {
    return calls.getOrDefault(site, Map.of()).values().stream();
  }
}
