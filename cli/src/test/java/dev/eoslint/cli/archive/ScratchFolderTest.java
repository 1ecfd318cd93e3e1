package dev.eoslint.cli.archive;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ScratchFolderTest {

  @TempDir private Path cache;

  @Test
  void folderOfAnInterruptedRunIsDeletedAndNothingElse() throws IOException {
    ScratchFolder interrupted = ScratchFolder.in(cache);
    Files.writeString(interrupted.path().resolve("classes.jsa"), "half");
    interrupted.lock().close();
    Path results = Files.createDirectory(cache.resolve("results"));

    ScratchFolder next = ScratchFolder.in(cache);
    assertThat(interrupted.path()).doesNotExist();
    assertThat(next.path()).isEmptyDirectory();
    next.close();

    assertThat(next.path()).doesNotExist();
    assertThat(results).exists();
  }
}
