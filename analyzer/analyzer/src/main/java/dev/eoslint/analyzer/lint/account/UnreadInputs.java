package dev.eoslint.analyzer.lint.account;

import dev.eoslint.analyzer.analysis.ReadApplication;
import dev.eoslint.analyzer.analysis.UnattachedSetting;
import dev.eoslint.analyzer.model.Consumer;
import dev.eoslint.analyzer.model.Effect;
import dev.eoslint.analyzer.model.MainSetting;
import dev.eoslint.analyzer.model.UnreadInput;
import dev.eoslint.analyzer.model.UnreadInput.Kind;
import dev.eoslint.analyzer.rule.SettingsEntry;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** Collects the classes, methods, files and variables that can leave a main check undecided. */
record UnreadInputs(ReadApplication read) {

  /** Returns those that the project's own files name. */
  List<UnreadInput> all() {
    return Stream.of(
            read.application().unreadInputs().stream(),
            calledClasses(),
            methods(),
            files(),
            variables())
        .flatMap(Function.identity())
        .filter(input -> input.origin().library().isEmpty())
        .distinct()
        .toList();
  }

  private Stream<UnreadInput> calledClasses() {
    return read.application().transactionWork().unreadCalls().stream()
        .filter(call -> !call.inProcess())
        .flatMap(call ->
            call.libraryClass().stream()
                .map(name -> new UnreadInput(call.site(), Kind.CALLED_CLASS, name)));
  }

  private Stream<UnreadInput> methods() {
    return TransactionEffects.byBegin(read.application()).values().stream()
        .flatMap(List::stream)
        .filter(effect -> effect.repetition() == Effect.Repetition.UNDECIDED)
        .flatMap(effect ->
            SettingsEntry.methodOf(effect).stream()
                .map(name -> new UnreadInput(CallItems.inOwnCode(effect), Kind.METHOD, name)));
  }

  private Stream<UnreadInput> files() {
    return read.unattached().stream()
        .map(UnattachedSetting::site)
        .filter(site -> !site.isInCode())
        .map(site -> new UnreadInput(site, Kind.FILE, site.file()));
  }

  private Stream<UnreadInput> variables() {
    return Stream.concat(
            UnknownIds.in(read.application()).map(LostSetting::ofId),
            read.application().consumers().stream().flatMap(UnreadInputs::lostSettings))
        .filter(lost -> !lost.variables().isEmpty())
        .map(lost ->
            new UnreadInput(lost.site(), Kind.VARIABLE, String.join(" and ", lost.variables())));
  }

  private static Stream<LostSetting> lostSettings(Consumer consumer) {
    return consumer.configs().stream()
        .flatMap(config ->
            Stream.of(MainSetting.AUTO_COMMIT, MainSetting.ISOLATION_LEVEL)
                .flatMap(setting ->
                    LostSetting.in(config, setting.key(), consumer.creation()).stream()));
  }
}
