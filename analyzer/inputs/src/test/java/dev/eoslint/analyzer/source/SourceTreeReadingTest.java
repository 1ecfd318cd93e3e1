package dev.eoslint.analyzer.source;

import static dev.eoslint.analyzer.source.SampleTree.PRODUCER;
import static dev.eoslint.analyzer.source.SampleTree.WORDS;
import static dev.eoslint.analyzer.source.SampleTree.incomplete;
import static dev.eoslint.analyzer.source.SampleTree.paths;
import static dev.eoslint.analyzer.source.SampleTree.read;
import static dev.eoslint.analyzer.source.SampleTree.write;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.eoslint.analyzer.model.Site;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ForkJoinPool;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class SourceTreeReadingTest {

  @TempDir private Path root;

  @Nested
  final class Trouble {

    @Test
    void withPipesDoesNotBlock() throws IOException, InterruptedException {
      Path pipe = root.resolve("A.java");
      assumeTrue(run("mkfifo", pipe.toString()));
      write(root, "B.java", "");

      assertThat(paths(read(root, root, pipe).files())).containsExactly("B.java");
    }

    @Test
    void withFilesThatCannotBeReadIsNoticed() throws IOException {
      Path file = write(root, "a/A.java", PRODUCER);
      Path folder = write(root, "b/B.java", PRODUCER).getParent();
      Notices notices = new Notices();
      FolderListings listings =
          new FolderListings(
              new SourceRequest(root, List.of(file, folder), List.of(), WORDS, false),
              Set.of(),
              notices);
      var found = listings.inputs();
      // Permissions do not stop root, so both vanish between being found and being read.
      Files.delete(file);
      Files.move(folder, root.resolve("moved"));

      assertThat(new TriggerScan(WORDS, notices).read(found.files())).isEmpty();
      assertThat(listings.of(found.folders().get(0)).files()).isEmpty();
      assertThat(notices.sorted())
          .containsExactly(
              incomplete("a/A.java", Notices.FILE_UNREADABLE),
              incomplete("b", Notices.FOLDER_UNREADABLE));
    }

    @Test
    void withNamesInAnotherEncodingIsRead() throws InterruptedException {
      String create =
          "touch \"$0/$(printf 'L\\344t')\" \"$0/$(printf 'L\\344t.java')\" \"$0/$(printf"
              + " 'L\\344t.docx')\"";
      assumeTrue(run("sh", "-c", create, root.toString()));

      SourceTree tree = read(root);

      assertThat(paths(tree.files())).containsExactly("L\uFFFDt.java");
      assertThat(tree.notices()).isEmpty();
    }

    @Test
    void withFilesThatDisappearIsNoticedOnce() throws IOException {
      Path gone = write(root, "A.java", PRODUCER);
      write(root, "B.java", PRODUCER);
      SourceTree tree = read(root);
      Files.delete(gone);

      SourceFile file = tree.file("A.java").orElseThrow();

      assertThat(tree.text(file).content()).isEmpty();
      assertThat(tree.text(file).path()).isEqualTo("A.java");
      assertThat(paths(tree.javaFilesContaining("Relay"))).containsExactly("B.java");
      assertThat(tree.notices()).containsExactly(incomplete("A.java", Notices.FILE_UNREADABLE));
    }

    @Test
    void withFilesThatAreTooLargeIsNoticedWhenTheyMatter() throws IOException {
      String filling = " ".repeat(TriggerScan.MAX_JAVA_SIZE);
      write(root, "A.java", filling + "KafkaProducer");
      write(root, "B.java", filling + "nothing");
      write(root, "c.json", "\0" + filling + "kafka");
      write(root, "D.java", "KafkaProducer" + " ".repeat(TriggerScan.MAX_JAVA_SIZE - 13));

      SourceTree tree = read(root);

      assertThat(paths(tree.files())).containsExactly("D.java");
      assertThat(tree.text(tree.files().get(0)).content()).hasSize(TriggerScan.MAX_JAVA_SIZE);
      assertThat(tree.notices())
          .containsExactly(
              incomplete("A.java", "The file is larger than 4 MiB and was not analyzed."),
              incomplete("c.json", "The file " + SourceText.NOT_TEXT + " and was not analyzed."));
    }

    @ParameterizedTest
    @ValueSource(ints = {-13, -12, -7, -1, 0, 1})
    void findsWordsInLargeFilesAcrossTheirChunks(int shift) throws IOException {
      int chunk = 1 << 20;
      try (OutputStream stream = Files.newOutputStream(root.resolve("A.java"))) {
        stream.write(" ".repeat(9 * chunk + shift).getBytes(UTF_8));
        stream.write("KafkaProducer".getBytes(UTF_8));
        stream.write(" ".repeat(chunk).getBytes(UTF_8));
      }

      assertThat(read(root).notices()).hasSize(1);
    }
  }

  @Nested
  final class Texts {

    @Test
    void areDecoded() throws IOException {
      write(root, "a.yml", "kafka: größe");
      write(root, "b.yml", "\uFEFFkafka: größe");
      Files.write(root.resolve("c.yml"), "\uFEFFkafka: größe".getBytes(UTF_16LE));

      SourceTree tree = read(root);

      assertThat(tree.mattering(FileKind.YAML))
          .hasSize(3)
          .extracting(file -> tree.text(file).content())
          .containsOnly("kafka: größe");
      assertThat(tree.notices()).isEmpty();
    }

    @Test
    void withInvalidBytesOutsideOfCommentsAreNotedWhenTheyMatter() throws IOException {
      Files.write(root.resolve("a.yml"), "# ä\nkafka: größe".getBytes(ISO_8859_1));
      Files.write(root.resolve("b.yml"), "x: größe".getBytes(ISO_8859_1));
      Files.write(root.resolve("c.yml"), "kafka: a # größe".getBytes(ISO_8859_1));
      write(root, "d.yml", "kafka: \uFFFD");

      SourceTree tree = read(root);

      assertThat(tree.files())
          .extracting(file -> tree.text(file).content().replace('\uFFFD', '?'))
          .containsExactly("# ?\nkafka: gr??e", "x: gr??e", "kafka: a # gr??e", "kafka: ?");
      assertThat(tree.notices())
          .containsExactly(Notices.invalidBytes(new Site("a.yml", 2, 10, 2, 11), UTF_8));
    }

    @Test
    void followTheRuleOfTheirFormat() throws IOException {
      String xml = "<?xml version='1.0' encoding='%s'?><größe/>";
      Files.writeString(root.resolve("a.properties"), "größe=1", ISO_8859_1);
      Files.writeString(root.resolve("b.xml"), xml.formatted("ISO-8859-1"), ISO_8859_1);
      Files.writeString(root.resolve("c.xml"), xml.formatted("UTF-16"), UTF_16LE);
      Files.writeString(root.resolve("d.xml"), xml.formatted("unknown"), UTF_8);
      Files.writeString(root.resolve("e.xml"), "<größe/>", UTF_8);

      SourceTree tree = read(root);

      assertThat(tree.files())
          .hasSize(5)
          .allSatisfy(file -> assertThat(tree.text(file).content()).contains("größe"));
    }

    @Test
    void areTheSameWhileTheyAreUsed() throws IOException {
      write(root, "A.java", PRODUCER);
      SourceTree tree = read(root);
      SourceFile file = tree.files().get(0);

      SourceText text = tree.text(file);

      assertThat(tree.text(file)).isSameAs(text);
      assertThat(text.content()).isEqualTo(PRODUCER);
    }
  }

  @Nested
  final class Questions {

    @Test
    void findFilesByPath() throws IOException {
      write(root, "a/A.java", "");
      write(root, "b/B.java", "");
      write(root, "pom.xml", "");
      write(root, "src/test/java/Helper.java", "");

      SourceTree tree = read(root);

      assertThat(tree.files())
          .hasSize(3)
          .allSatisfy(file -> assertThat(tree.file(file.path())).containsSame(file));
      assertThat(tree.file("src/test/java/Helper.java")).isEmpty();
      assertThat(tree.file("a")).isEmpty();
      assertThat(tree.file("")).isEmpty();
      assertThat(tree.file("zzz")).isEmpty();
    }

    @Test
    void findJavaFilesByTypeName() throws IOException {
      write(root, "b/Relay.java", "");
      write(root, "a/Relay.java", "");
      write(root, "a/MyRelay.java", "");
      write(root, "Relay.yml", "");

      SourceTree tree = read(root);

      assertThat(paths(tree.javaFilesNamed("Relay")))
          .containsExactly("a/Relay.java", "b/Relay.java");
      assertThat(tree.javaFilesNamed("Missing")).isEmpty();
    }

    @Test
    void findJavaFilesByWord() throws IOException {
      write(root, "a/A.java", "class A { OrderSender sender; }");
      write(root, "a/B.java", "class B { OrderSenders senders; MyOrderSender sender; }");
      write(root, "a/C.java", "import com.acme.OrderSender;");
      Files.write(root.resolve("a/D.java"), "\uFEFFOrderSender d;".getBytes(UTF_16LE));
      write(root, "a/e.yml", "OrderSender");
      write(root, "src/test/java/F.java", "OrderSender");

      SourceTree tree = read(root);

      assertThat(paths(tree.javaFilesContaining("OrderSender")))
          .containsExactly("a/A.java", "a/C.java", "a/D.java");
      assertThat(tree.javaFilesContaining("OrderSender"))
          .isSameAs(tree.javaFilesContaining("OrderSender"));
      assertThat(paths(tree.javaFilesContaining("com.acme.OrderSender")))
          .containsExactly("a/C.java");
      assertThat(tree.javaFilesContaining("Order")).isEmpty();
    }
  }

  @Nested
  final class Determinism {

    @Test
    void holdsForAnyNumberOfThreadsAndAnyOrderOfCreation(@TempDir Path other) throws Exception {
      List<String> names = new ArrayList<>();
      for (int index = 0; index < 400; index++) {
        names.add("m" + index % 7 + "/src/main/java/p" + index % 13 + "/C" + index + ".java");
      }
      for (String name : names) {
        write(root, name, name.hashCode() % 3 == 0 ? PRODUCER : "class C {}");
      }
      Collections.shuffle(names, new Random(1));
      for (String name : names) {
        write(other, name, name.hashCode() % 3 == 0 ? PRODUCER : "class C {}");
      }

      List<String> expected = onThreads(1, root);

      assertThat(expected).hasSize(400).isSorted();
      assertThat(onThreads(4, root)).isEqualTo(expected);
      assertThat(onThreads(3, other)).isEqualTo(expected);
    }

    private List<String> onThreads(int threads, Path folder) throws Exception {
      ForkJoinPool pool = new ForkJoinPool(threads);
      try {
        return pool.submit(() -> facts(folder)).get();
      } finally {
        pool.shutdown();
      }
    }

    private List<String> facts(Path folder) {
      SourceTree tree =
          SourceTree.read(new SourceRequest(folder, List.of(folder), List.of(), WORDS, false));
      List<SourceFile> relays = tree.javaFilesContaining("Relay");
      return tree.files().stream()
          .map(file -> file.path() + " " + file.matters() + " " + relays.contains(file))
          .toList();
    }
  }

  private static boolean run(String... command) throws InterruptedException {
    try {
      return new ProcessBuilder(command).start().waitFor() == 0;
    } catch (IOException noSuchCommand) {
      return false;
    }
  }
}
