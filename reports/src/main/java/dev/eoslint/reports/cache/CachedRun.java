package dev.eoslint.reports.cache;

import dev.eoslint.analyzer.lint.LintResult;
import dev.eoslint.analyzer.rule.Rule;
import dev.eoslint.analyzer.source.Notice;
import dev.eoslint.analyzer.source.Workers;
import dev.eoslint.analyzer.source.path.RunInput;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;

/**
 * One run, whose outputs come from the cache or go into it. For one thread at a time.
 *
 * <p>As in ccache's direct mode, there are two kinds of entries. The options of a run lead to the
 * list of inputs that it read last time. That list and today's answers lead to its outputs. So no
 * answer is stored, and entries of concurrent runs cannot be mixed up.
 */
public final class CachedRun {

  private static final int INPUTS_PER_THREAD = 256;

  private final Optional<EntryFolder> entries;
  private final String options;
  private final AskedProperties properties;
  private final InputRecorder recorder = new InputRecorder();
  private final Map<String, Transcript> outputs = new HashMap<>();
  private @Nullable String state;
  private int storedInputs;
  private boolean recording;
  private boolean storable = true;
  private boolean watched;

  CachedRun(Optional<EntryFolder> entries, String options, AskedProperties properties) {
    this.entries = entries;
    this.options = options;
    this.properties = properties;
  }

  /**
   * Returns the output of this name that an earlier run has made from the same inputs. Once this
   * run has done work of its own, nothing is found.
   */
  public Optional<Transcript> find(Object name) {
    if (entries.isEmpty() || recording) {
      return Optional.empty();
    }
    try {
      if (state == null) {
        byte[] encoded = entries.get().read(options);
        List<RunInput> inputs = InputList.decode(encoded);
        state = stateOf(encoded, inputs, Workers.map(inputs, INPUTS_PER_THREAD, Answers::to));
      }
      return Optional.of(Transcript.decode(entries.get().read(state + Digest.of(name))));
    } catch (IOException missingOrDamaged) {
      return Optional.empty();
    }
  }

  /**
   * Does a part of the run and notes what it reads. It must not write reports, which can be inputs
   * too.
   *
   * @throws ExecutionException with whatever {@code work} throws as its cause
   */
  public <T> T record(Callable<T> work) throws ExecutionException {
    if (!recording) {
      recording = true;
      state = null;
    }
    if (entries.isPresent() || watched) {
      return recorder.record(work);
    }
    try {
      return work.call();
    } catch (Exception failure) {
      throw new ExecutionException(failure);
    }
  }

  /** Notes from now on what the run reads even if the cache is off, for {@link #changedInput}. */
  public void watchInputs() {
    watched = true;
  }

  /** Returns a file or folder that has changed while the run read it, or since. */
  public Optional<Path> changedInput() {
    return recorder.changedInput().map(RunInput::path);
  }

  /**
   * Stores nothing more if the same inputs may give another result: after a failure or a fault, and
   * with a custom rule, which can read anything unnoticed.
   */
  public void discardIfUnrepeatable(LintResult result) {
    if (entries.isPresent()
        && (result.incomplete()
            || result.notices().stream().anyMatch(Notice::isFault)
            || hasCustomRules())) {
      storable = false;
    }
  }

  private static boolean hasCustomRules() {
    return ServiceLoader.load(Rule.class, Rule.class.getClassLoader()).stream()
        .anyMatch(rule -> !rule.type().getName().startsWith("dev.eoslint.rules."));
  }

  /** Keeps an output that {@link #record} has made. */
  public void store(Object name, Transcript output) {
    if (entries.isEmpty() || !recording || !storable || !recorder.isRepeatable()) {
      return;
    }
    try {
      String key = Digest.of(name);
      outputs.put(key, output);
      if (state == null || storedInputs != recorder.count()) {
        storeAll(entries.get());
      } else {
        entries.get().write(state + key, output.encode());
      }
    } catch (IOException unwritable) {
      storable = false;
    }
  }

  /** A further input, such as one that only a report reads, changes the key of earlier outputs. */
  private void storeAll(EntryFolder folder) throws IOException {
    List<RunInput> inputs = recorder.inputs();
    byte[] encoded = InputList.encode(inputs);
    state = stateOf(encoded, inputs, inputs.stream().map(recorder::answerTo).toList());
    storedInputs = inputs.size();
    for (Map.Entry<String, Transcript> output : outputs.entrySet()) {
      folder.write(state + output.getKey(), output.getValue().encode());
    }
    folder.write(options, encoded);
    folder.trim();
  }

  private String stateOf(byte[] encoded, List<RunInput> inputs, List<Optional<String>> answers) {
    return Digest.of(options, encoded, answers, properties.valuesFor(inputs));
  }
}
