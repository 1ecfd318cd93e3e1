package dev.eoslint.analyzer.dialect.cloudstream;

import dev.eoslint.analyzer.config.spring.SpringProperty;
import dev.eoslint.analyzer.dialect.cloudstream.binding.Binders;
import dev.eoslint.analyzer.dialect.cloudstream.binding.FunctionDefinition;
import dev.eoslint.analyzer.dialect.spi.ModuleContext;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.SourceFile;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Reports the uses of a Kafka binder that are not modeled. */
record UncheckedBindings(ModuleContext module, Binders binders, BinderClients clients) {
  private static final String REVIEW = "Review the delivery guarantees of this code yourself.";

  void report() {
    if (binders.hasReactiveBinder()) {
      add(
          firstUse(),
          CoverageGap.Kind.UNSUPPORTED_FRAMEWORK,
          "The reactive Kafka binder is not supported, so its bindings were not checked.");
      return;
    } else if (binders.binding("").isEmpty()
        && binders.configuredBindings().stream()
            .allMatch(name -> binders.binding(name).isEmpty())) {
      if (binders.isChosenElsewhere()) {
        add(
            firstUse(),
            CoverageGap.Kind.UNRESOLVED_FACTORY,
            "The bindings were not checked: the sources do not show whether they use the Kafka binder.");
      }
      return;
    }
    addUnreadInputs();
    add(
        start(module.project().filesContaining("PollableMessageSource")),
        CoverageGap.Kind.UNSUPPORTED_FRAMEWORK,
        "Polled consumers of Spring Cloud Stream are not supported, so this one was not checked.");
    add(
        start(binders.code().inOtherLanguages("org.springframework.cloud.stream")),
        CoverageGap.Kind.UNSUPPORTED_LANGUAGE,
        "Only Java is analyzed, so this module's use of Spring Cloud Stream in other languages was not checked.");
    if (!binders.environment().complete() && FunctionDefinition.allOf(binders).isEmpty()) {
      add(
          start(
              module.project().filesContaining("function").stream()
                  .filter(this::hasFunctionBean)
                  .toList()),
          CoverageGap.Kind.UNRESOLVED_FACTORY,
          "The function beans of this module were not checked: their bindings are not in the sources.");
    }
  }

  /** An integration flow, or a project's own annotation, can read a binding of any name. */
  private void addUnreadInputs() {
    if (!binders.isOnClassPath() || clients.readsAny()) {
      return;
    }
    for (String name : binders.configuredBindings()) {
      add(
          binders
              .binding(name)
              .filter(
                  binding -> !clients.isUsed(name) && !LibraryName.FUNCTION_BINDING.matches(name))
              .flatMap(
                  binding -> binding.any(view -> view.application().find(view.commonKey("group"))))
              .map(SpringProperty::site),
          CoverageGap.Kind.UNRESOLVED_FACTORY,
          "Binding '%s' was not checked: no function or listener was found for it."
              .formatted(name));
    }
  }

  private Optional<Site> firstUse() {
    return binders
        .firstSite()
        .or(() ->
            start(
                module.project().filesContaining("cloud").stream()
                    .filter(
                        file -> binders.code().contains(file, "org.springframework.cloud.stream"))
                    .toList()));
  }

  private boolean hasFunctionBean(SourceFile file) {
    return binders.code().contains(file, "java.util.function")
        && binders.code().contains(file, "@Bean");
  }

  private static Optional<Site> start(List<SourceFile> files) {
    return files.stream().map(file -> Site.startOf(file.path())).min(Comparator.naturalOrder());
  }

  private void add(Optional<Site> place, CoverageGap.Kind kind, String reason) {
    place.ifPresent(site -> module.facts().addGap(new CoverageGap(site, kind, reason, REVIEW)));
  }
}
