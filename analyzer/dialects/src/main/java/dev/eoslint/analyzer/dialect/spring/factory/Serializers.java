package dev.eoslint.analyzer.dialect.spring.factory;

import dev.eoslint.analyzer.config.spring.SpringEnvironment;
import dev.eoslint.analyzer.dialect.spi.ModuleContext;
import dev.eoslint.analyzer.dialect.spring.bean.SpringBeans;
import dev.eoslint.analyzer.dialect.spring.bean.SpringTypes;
import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.engine.spi.CallObserver;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.facts.ClientFact;
import dev.eoslint.analyzer.kafka.ClientRole;
import dev.eoslint.analyzer.knowledge.names.Words;
import dev.eoslint.analyzer.model.ClientConfig;
import dev.eoslint.analyzer.model.Precondition.Answer;
import dev.eoslint.analyzer.model.Setting;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.JavaType;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Tells whether a producer factory can write what a consumer has read, or what a send passes.
 *
 * <p>Source: {@code KafkaProperties} of Spring Boot, whose default is the format {@code String},
 * and the constructors of the factories, whose serializers replace those of the settings.
 */
public final class Serializers implements CallObserver {
  private static final List<String> PARTS = List.of("key", "value");
  private static final String WRAPPER = "ErrorHandling";

  /** The formats whose serializers throw for an object of any other class. */
  private static final Set<String> OF_ONE_CLASS =
      Set.of("String", "ByteArray", "ByteBuffer", "Bytes", "Long", "Integer", "UUID");

  /** The formats that take every object of one class, and that class. */
  private static final Map<String, String> VERBATIM =
      Map.of("String", "String", "ByteArray", "byte[]");

  private final ModuleContext module;
  private final SpringBeans beans;

  /**
   * The classes of the key's and the value's serializer, by the constructor call that gets them.
   */
  private final Map<Site, List<Optional<String>>> given = new HashMap<>();

  public Serializers(ModuleContext module, SpringBeans beans) {
    this.module = module;
    this.beans = beans;
  }

  @Override
  public void observe(Invocation call) {
    if (call.arguments().size() > 2
        && (call.creates(SpringTypes.DEFAULT_PRODUCER_FACTORY)
            || call.creates(SpringTypes.DEFAULT_CONSUMER_FACTORY))) {
      given.put(
          call.site(),
          Syntax.argumentsAt(call.site(), call.frame())
              .skip(1)
              .map(
                  argument -> Syntax.typed(argument, call.frame()).likelyType().map(JavaType::name))
              .toList());
    }
  }

  /** Returns whether {@code producer} can write the keys and values that {@code consumer} reads. */
  public Answer writeBack(ClientFact producer, ClientFact consumer) {
    return Answer.ofAll(
        PARTS.stream().map(part -> compare(formatOf(producer, part), formatOf(consumer, part))));
  }

  /**
   * Returns whether {@code producer} writes keys and values as they are, and {@code send} only
   * passes it such data, so that no serializer can throw. A {@code Message} is converted first.
   */
  public boolean cannotFail(ClientFact producer, Invocation send) {
    List<JavaType> declared =
        Syntax.receiverAt(send.site(), send.frame())
            .flatMap(template -> Syntax.typed(template, send.frame()).likelyType())
            .map(JavaType::arguments)
            .orElse(List.of());
    Optional<JavaType> passed =
        Syntax.argumentsAt(send.site(), send.frame())
            .reduce((_, last) -> last)
            .flatMap(last -> Syntax.typed(last, send.frame()).likelyType());
    return declared.size() == 2
        && passed.filter(type -> type.simpleName().endsWith("Message")).isEmpty()
        && isVerbatim(producer, "key", declared.getFirst())
        && Stream.concat(Stream.of(declared.getLast()), passed.stream())
            .anyMatch(type -> isVerbatim(producer, "value", type));
  }

  private boolean isVerbatim(ClientFact producer, String part, JavaType data) {
    String format = data.simpleName() + "[]".repeat(data.arrayDepth());
    return formatOf(producer, part).map(VERBATIM::get).equals(Optional.of(format));
  }

  private static Answer compare(Optional<String> written, Optional<String> read) {
    if (written.isEmpty() || read.isEmpty()) {
      return Answer.UNKNOWN;
    } else if (written.equals(read)) {
      return Answer.HOLDS;
    }
    return OF_ONE_CLASS.contains(written.get()) ? Answer.FAILS : Answer.UNKNOWN;
  }

  /** Returns the format of keys or values, such as {@code Json}, if all profiles agree on it. */
  private Optional<String> formatOf(ClientFact client, String part) {
    List<Optional<String>> formats =
        client.configs().stream()
            .map(config -> formatOf(client.creation(), config, part))
            .distinct()
            .toList();
    return formats.size() == 1 ? formats.get(0) : Optional.empty();
  }

  private Optional<String> formatOf(Site creation, ClientConfig config, String part) {
    boolean reads = config.role() == ClientRole.CONSUMER;
    String kind = reads ? "Deserializer" : "Serializer";
    if (beans.mentions((part.equals("key") ? "setKey" : "setValue") + kind)) {
      return Optional.empty();
    }
    List<Optional<String>> arguments = given.get(creation);
    Optional<String> format =
        (arguments == null
                ? configured(config, part, reads ? "deserializer" : "serializer")
                : arguments.stream().skip(PARTS.indexOf(part)).findFirst().flatMap(name -> name))
            .flatMap(Serializers::formatOfClass);
    return format.equals(Optional.of(WRAPPER))
        ? config
            .text("spring.deserializer.%s.delegate.class".formatted(part))
            .flatMap(Serializers::formatOfClass)
        : format;
  }

  private Optional<String> configured(ClientConfig config, String part, String kind) {
    Optional<Setting> setting = config.lastSetting(part + "." + kind);
    if (setting.isPresent() || config.naming().isEmpty()) {
      return setting.flatMap(known -> known.value().text());
    }
    SpringEnvironment environment = module.configurations().springEnvironment();
    String role = config.role() == ClientRole.CONSUMER ? "consumer" : "producer";
    return environment
        .properties(config.profile())
        .find("spring.kafka.%s.%s-%s".formatted(role, part, kind))
        .map(property -> property.value().text())
        .orElseGet(() -> config.complete() ? Optional.of("StringSerializer") : Optional.empty());
  }

  /** Returns the simple name without its ending; nothing for the bare interface. */
  private static Optional<String> formatOfClass(String name) {
    String simple = Words.afterLastDot(name).strip();
    for (String ending : List.of("Deserializer", "Serializer")) {
      if (simple.endsWith(ending)) {
        return Optional.of(simple.substring(0, simple.length() - ending.length()))
            .filter(format -> !format.isEmpty());
      }
    }
    return Optional.empty();
  }
}
