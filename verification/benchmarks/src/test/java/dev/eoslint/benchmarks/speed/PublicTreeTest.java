package dev.eoslint.benchmarks.speed;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class PublicTreeTest {

  @Test
  void eachTreeIsPinnedToACommit() throws IOException {
    assertThat(PublicTree.all())
        .isNotEmpty()
        .allMatch(tree -> tree.commit().matches("[0-9a-f]{40}"));
  }

  @Test
  void aTreeIsFoundByOwnerAndNameOrElseSaysHowToGetIt(@TempDir Path trees) throws IOException {
    PublicTree tree = new PublicTree("acme/shop", "abc", "3");
    assertThat(tree.in(trees)).isEmpty();
    assertThat(tree.howToGet()).contains("acme/shop at abc as acme+shop");

    Path checkout = Files.createDirectory(trees.resolve("acme+shop"));

    assertThat(tree.in(trees)).contains(checkout);
  }
}
