package dev.eoslint.reports;

import com.github.difflib.DiffUtils;
import com.github.difflib.patch.AbstractDelta;
import dev.eoslint.analyzer.fixer.FileChange;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The changes of one file as a patch. Context stops before a line that is not known to be public.
 * Other data on a changed line is masked, and the patch then no longer applies.
 */
public final class UnifiedDiff {

  private static final int CONTEXT = 3;

  private final String path;
  private final PublicLines before;
  private final PublicLines after;

  /** Creates the diff of a change. */
  public UnifiedDiff(FileChange change) {
    this.path = change.path();
    boolean isCode = path.endsWith(".java");
    this.before = new PublicLines(change.before(), isCode);
    this.after = new PublicLines(change.after(), isCode);
  }

  /** Returns the patch, with the paths that {@code git apply} takes in the root. */
  public String text() {
    String name = Printable.oneLine(path) + (path.contains(" ") ? "\t" : "");
    StringBuilder text = new StringBuilder("--- a/" + name + "\n+++ b/" + name + "\n");
    List<AbstractDelta<String>> hunk = new ArrayList<>();
    for (AbstractDelta<String> delta : DiffUtils.diff(before.lines(), after.lines()).getDeltas()) {
      if (!hunk.isEmpty() && !joins(hunk.get(hunk.size() - 1), delta)) {
        appendHunk(hunk, text);
        hunk.clear();
      }
      hunk.add(delta);
    }
    if (!hunk.isEmpty()) {
      appendHunk(hunk, text);
    }
    return text.toString();
  }

  private boolean joins(AbstractDelta<String> earlier, AbstractDelta<String> later) {
    int gap = later.getSource().getPosition() - end(earlier);
    return gap <= 2 * CONTEXT
        && IntStream.range(end(earlier), end(earlier) + gap).allMatch(before::isPublic);
  }

  private void appendHunk(List<AbstractDelta<String>> deltas, StringBuilder text) {
    int first = deltas.get(0).getSource().getPosition();
    int end = end(deltas.get(deltas.size() - 1));
    int above = context(first - 1, -1);
    int below = context(end, 1);
    // Tools take uneven context for the start or the end of the file, and forgive one line of it.
    int from = first - (end + below == before.lines().size() ? above : Math.min(above, below + 1));
    int to = end + (above == first ? below : Math.min(below, above + 1));
    int growth =
        deltas.stream().mapToInt(it -> it.getTarget().size() - it.getSource().size()).sum();
    int newFrom = deltas.get(0).getTarget().getPosition() - (first - from);
    text.append(
        "@@ -%s +%s @@\n".formatted(range(from, to - from), range(newFrom, to - from + growth)));
    int line = from;
    for (AbstractDelta<String> delta : deltas) {
      int added = delta.getTarget().getPosition();
      appendLines(' ', before, line, delta.getSource().getPosition(), text);
      appendLines('-', before, delta.getSource().getPosition(), end(delta), text);
      appendLines('+', after, added, added + delta.getTarget().size(), text);
      line = end(delta);
    }
    appendLines(' ', before, line, to, text);
  }

  /** Returns how many lines can be shown from {@code start} on, in the given direction. */
  private int context(int start, int step) {
    return (int)
        IntStream.iterate(start, line -> line + step)
            .limit(CONTEXT)
            .takeWhile(line -> line >= 0 && line < before.lines().size() && before.isPublic(line))
            .count();
  }

  private void appendLines(char sign, PublicLines file, int from, int to, StringBuilder text) {
    for (int index = from; index < to; index++) {
      String line =
          sign == ' ' ? file.lines().get(index) : file.changed(index, sign == '-' ? after : before);
      text.append(sign)
          .append(line)
          .append(line.endsWith("\n") ? "" : "\n\\ No newline at end of file\n");
    }
  }

  private static String range(int start, int length) {
    return (length == 0 ? start : start + 1) + "," + length;
  }

  private static int end(AbstractDelta<String> delta) {
    return delta.getSource().getPosition() + delta.getSource().size();
  }
}
