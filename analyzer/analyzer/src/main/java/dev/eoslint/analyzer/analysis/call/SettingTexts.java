package dev.eoslint.analyzer.analysis.call;

import dev.eoslint.analyzer.config.spring.SpringProperties;
import dev.eoslint.analyzer.environment.Configurations;
import dev.eoslint.analyzer.ir.Annotation;
import dev.eoslint.analyzer.ir.AnnotationMembers;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.knowledge.names.BeanProperties;
import dev.eoslint.analyzer.knowledge.names.Words;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.source.SecretNames;
import dev.eoslint.analyzer.symbols.ConstantTexts;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import dev.eoslint.analyzer.symbols.TypedExpression;
import dev.eoslint.analyzer.symbols.VariableSymbol;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Finds the values of the settings that code reads, without their secrets. */
record SettingTexts(Configurations configurations) {
  private static final int DEEPEST_KEY = 8;

  /** Returns the text with its placeholders filled in, as each profile has it. */
  String resolved(String text, Site site) {
    if (!text.contains("${")) {
      return text;
    }
    return KnownTexts.oneOf(
        views().stream().map(view -> withoutSecrets(view.resolve(text, site), view)));
  }

  /** Returns the setting that an annotation injects. */
  Optional<String> injectedBy(List<Annotation> annotations, TypeSymbol scope) {
    return Declarations.named(annotations, "Value")
        .flatMap(value ->
            ConstantTexts.in(value, scope, "value").stream()
                .findFirst()
                .map(text -> resolved(text, value.site())))
        .or(() ->
            Declarations.named(annotations, "ConfigProperty")
                .flatMap(property ->
                    ConstantTexts.in(property, scope, "name").stream()
                        .findFirst()
                        .map(key -> "${%s}".formatted(key))
                        .map(text ->
                            textOf(
                                configurations
                                    .microProfileConfig()
                                    .byDefault()
                                    .resolve(text, property.site())))));
  }

  /** Returns the setting that code reads from an object of properties or from the environment. */
  Optional<String> readBy(TypedExpression code) {
    return keyOf(code, 0)
        .map(key ->
            SecretNames.isSecret(key)
                ? ""
                : KnownTexts.oneOf(
                    views().stream()
                        .flatMap(view ->
                            view.find(key).stream().map(it -> withoutSecrets(it.value(), view)))))
        .filter(text -> !text.isEmpty());
  }

  private List<SpringProperties> views() {
    return configurations.springEnvironment().views();
  }

  private static Optional<String> keyOf(TypedExpression code, int depth) {
    if (depth > DEEPEST_KEY) {
      return Optional.empty();
    }
    if (!(code.expression() instanceof Expression.Call call)) {
      Optional<VariableSymbol> variable = code.variable();
      return variable
          .map(VariableSymbol::type)
          .flatMap(JavaType::symbol)
          .flatMap(SettingTexts::prefixOf)
          .or(() -> code.field().flatMap(SettingTexts::keyOf))
          .or(() ->
              code.local()
                  .flatMap(VariableSymbol::initializer)
                  .flatMap(it -> keyOf(it, depth + 1)));
    }
    Optional<String> argument =
        code.arguments().findFirst().flatMap(it -> ConstantTexts.of(it.expression(), it.in()));
    if (call.name().equals("getProperty") || call.name().equals("getRequiredProperty")) {
      return argument;
    }
    Optional<String> part =
        call.arguments().isEmpty()
            ? Optional.of(Words.dividedBy('-', BeanProperties.readBy(call.name())))
            : argument.filter(_ -> call.name().equals("get"));
    return part.flatMap(
        name -> code.receiver().flatMap(it -> keyOf(it, depth + 1)).map(key -> key + "." + name));
  }

  private static Optional<String> keyOf(TypeSymbol.FieldSymbol field) {
    return prefixOf(field.owner())
        .map(prefix -> prefix + "." + Words.dividedBy('-', field.declaration().name()));
  }

  private static Optional<String> prefixOf(TypeSymbol type) {
    return Declarations.named(type.declaration().annotations(), "ConfigurationProperties").stream()
        .flatMap(annotation -> AnnotationMembers.elements(annotation, "prefix", "value"))
        .flatMap(prefix -> ConstantTexts.of(prefix, type).stream())
        .findFirst();
  }

  private static String withoutSecrets(Value value, SpringProperties view) {
    String text = textOf(value);
    for (String secret :
        view.all().stream()
            .filter(property -> SecretNames.isSecret(property.key()))
            .filter(it -> it.value().origins().stream().anyMatch(value.origins()::contains))
            .map(property -> textOf(property.value()))
            .toList()) {
      text = text.replace(secret, "");
    }
    return text;
  }

  private static String textOf(Value value) {
    return switch (value) {
      case Value.Known known -> known.literal();
      case Value.External external when SecretNames.isSecret(external.name()) -> "";
      case Value.External external ->
          external.defaultValue().map(SettingTexts::textOf).orElse("${" + external.name() + "}");
      case Value.Composite composite ->
          composite.parts().stream().map(SettingTexts::textOf).collect(Collectors.joining());
      case Value.OneOf oneOf ->
          KnownTexts.oneOf(oneOf.alternatives().stream().map(SettingTexts::textOf));
      default -> "";
    };
  }
}
