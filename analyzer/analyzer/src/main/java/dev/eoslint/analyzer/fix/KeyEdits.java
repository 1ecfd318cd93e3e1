package dev.eoslint.analyzer.fix;

import dev.eoslint.analyzer.config.ConfigEntry;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.model.Setting;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.symbols.VariableSymbol;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Renames the key of a setting where it is written. */
record KeyEdits(ParsedFiles files, Bystanders bystanders) {

  Optional<Patch> rename(Setting setting, String key) {
    Site site = SettingSites.entry(setting);
    return site.isInCode()
        ? files.java(site).flatMap(code -> inCode(code, setting, key))
        : files.config(site.file()).flatMap(file -> inFile(file, setting, key));
  }

  private Optional<Patch> inFile(ConfigText file, Setting setting, String key) {
    return file.entryAt(SettingSites.entry(setting))
        .filter(entry -> !isReadByName(entry))
        .flatMap(entry ->
            replaceIn(file.text(), entry.keySite(), setting.key(), key)
                .or(() -> replaceLastName(file.text(), entry, setting.key(), key))
                .map(edit -> file.patch(entry, edit))
                .map(patch -> patch.withRisk(bystanders.readingAt(entry.site()))));
  }

  /** Returns whether a placeholder, a lookup or a bound class would miss the old name. */
  private boolean isReadByName(ConfigEntry entry) {
    PropertyUses uses = files.propertyUses();
    String name = entry.key();
    return uses.placeholders(name, entry.site().file()).findAny().isPresent()
        || uses.lookups(name).findAny().isPresent()
        || uses.bindings(name).findAny().isPresent();
  }

  /** In YAML the other names of a key can be those of the mappings around it. */
  private static Optional<TextEdit> replaceLastName(
      EditableText text, ConfigEntry entry, String old, String key) {
    int last = old.lastIndexOf('.') + 1;
    return last > 0 && key.startsWith(old.substring(0, last)) && entry.key().endsWith(old)
        ? replaceIn(text, entry.keySite(), old.substring(last), key.substring(last))
        : Optional.empty();
  }

  private Optional<Patch> inCode(JavaCode code, Setting setting, String key) {
    Optional<JavaEntry> entry = JavaEntry.of(setting, code, files.constants());
    Site site = SettingSites.entry(setting);
    // Without an entry, the place is a string such as "key=value" in an annotation.
    Site written = entry.map(found -> declaration(found.key(), code)).orElse(site);
    return replaceIn(code.text(), written, setting.key(), key)
        .filter(edit -> code.text().at(written).contains("\""))
        .map(Patch::of)
        .map(patch -> patch.withRisk(bystanders.readingAt(entry.map(JavaEntry::site).orElse(site))))
        .map(patch ->
            patch.riskyIf(
                entry.filter(found -> isUsedElsewhere(found.key(), code)).isPresent(),
                "Other code may use the constant that holds the key."));
  }

  /** Returns the initializer of a constant of this file, or else the expression itself. */
  private static Site declaration(Expression key, JavaCode code) {
    return constant(key, code).flatMap(Variable::initialiser).orElse(key).site();
  }

  private boolean isUsedElsewhere(Expression key, JavaCode code) {
    return constant(key, code).filter(constant -> !files.isUsedOnce(constant, code)).isPresent();
  }

  private static Optional<Variable> constant(Expression key, JavaCode code) {
    return code.typed(key)
        .variable()
        .map(VariableSymbol::declaration)
        .filter(it -> key instanceof Expression.Name && code.whole().contains(it.site()));
  }

  /** A prefix stays. A key that has escapes is not found. */
  private static Optional<TextEdit> replaceIn(
      EditableText text, Site site, String old, String key) {
    List<MatchResult> found =
        Pattern.compile("(?<![\\w-])" + Pattern.quote(old) + "(?![\\w.-])")
            .matcher(text.at(site))
            .results()
            .toList();
    int offset = text.start(site);
    return found.size() == 1
        ? Optional.of(text.replace(offset + found.get(0).start(), offset + found.get(0).end(), key))
        : Optional.empty();
  }
}
