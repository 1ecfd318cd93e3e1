package dev.eoslint.analyzer.fix;

import dev.eoslint.analyzer.model.Client;
import dev.eoslint.analyzer.rule.Change;
import dev.eoslint.analyzer.rule.FixIntent;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Makes one fix of the intents that belong to one finding. */
record FixWriter(ParsedFiles files, Audience audience) {

  Optional<Fix> write(List<FixIntent> intents) {
    Set<FixIntent> siblings = Collections.newSetFromMap(new IdentityHashMap<>());
    siblings.addAll(intents);
    Set<List<Client>> withBase =
        intents.stream()
            .filter(intent -> intent.changes().stream().anyMatch(change -> adds(change, false)))
            .map(FixIntent::clients)
            .collect(Collectors.toSet());
    Set<Change> done = new HashSet<>();
    List<TextEdit> edits = new ArrayList<>();
    Optional<String> risk = Optional.empty();
    for (FixIntent intent : intents) {
      risk = risk.or(intent::risk);
      boolean addsToBase = withBase.contains(intent.clients());
      Map<String, Optional<Patch>> renamings = new HashMap<>();
      for (Change change : intent.changes()) {
        // What is added to the base configuration holds in its profiles too.
        if ((adds(change, true) && addsToBase) || !done.add(change)) {
          continue;
        }
        Optional<Patch> patch =
            (change instanceof Change.AddSetting added
                    ? renamings.computeIfAbsent(added.key(), key -> byRenaming(key, intent))
                    : Optional.<Patch>empty())
                .or(() -> patch(change, audience.bystanders(change, intent, siblings::contains)));
        if (patch.isEmpty()) {
          return Optional.empty();
        }
        edits.addAll(patch.get().edits());
        risk = risk.or(patch.get()::risk);
      }
    }
    Fix fix = new Fix(intents.get(0).title(), risk, withLineEndsJoined(edits));
    return Optional.of(fix)
        .filter(any ->
            areApart(fix.edits()) && Neighbors.changedBy(List.of(fix), files.sources()).isEmpty());
  }

  private static boolean adds(Change change, boolean toProfile) {
    return change instanceof Change.AddSetting added
        && added.config().profile().isPresent() == toProfile;
  }

  /** A suffix of a value and a new line below it are inserted at one place, in this order. */
  private static List<TextEdit> withLineEndsJoined(List<TextEdit> edits) {
    List<TextEdit> joined = new ArrayList<>();
    for (TextEdit edit : edits.stream().distinct().toList()) {
      Optional<TextEdit> suffix =
          joined.stream()
              .filter(earlier ->
                  earlier.site().equals(edit.site()) && !startsLine(earlier) && startsLine(edit))
              .findFirst();
      suffix.ifPresent(joined::remove);
      joined.add(
          new TextEdit(
              edit.site(), suffix.map(TextEdit::replacement).orElse("") + edit.replacement()));
    }
    return joined;
  }

  private static boolean startsLine(TextEdit edit) {
    return edit.replacement().startsWith("\n") || edit.replacement().startsWith("\r");
  }

  /** Among sorted edits, any conflict shows between two in a row. */
  private static boolean areApart(List<TextEdit> sorted) {
    return IntStream.range(1, sorted.size())
        .noneMatch(index -> sorted.get(index - 1).conflictsWith(sorted.get(index)));
  }

  /** A key that is missing because it is misspelled is not added a second time. */
  private Optional<Patch> byRenaming(String key, FixIntent owner) {
    return audience
        .renameTo(key, owner)
        .flatMap(rename -> write(List.of(rename)))
        .map(fix -> new Patch(fix.edits(), fix.risk()));
  }

  private Optional<Patch> patch(Change change, Bystanders bystanders) {
    if (change instanceof Change.SetValue set) {
      return new ValueEdits(files, bystanders).set(set.setting(), set.value());
    } else if (change instanceof Change.AddSetting add) {
      return new SettingAdditions(files, bystanders).add(add);
    } else if (change instanceof Change.RenameKey rename) {
      return new KeyEdits(files, bystanders).rename(rename.setting(), rename.key());
    } else if (change instanceof Change.IncrementOffset offset) {
      return files
          .java(offset.creation())
          .flatMap(code -> OffsetEdits.increment(code, offset.creation()));
    } else if (change instanceof Change.UseGroupMetadata metadata) {
      return files
          .java(metadata.call())
          .flatMap(
              code -> new GroupMetadataEdits(code, new JavaImports(code)).pass(metadata.call()));
    }
    return new HostNameEdits(files, bystanders).append((Change.AppendHostName) change);
  }
}
