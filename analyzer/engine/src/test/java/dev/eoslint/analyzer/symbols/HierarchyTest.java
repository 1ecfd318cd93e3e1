package dev.eoslint.analyzer.symbols;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.engine.ProbedCode;
import dev.eoslint.analyzer.frontend.java.JavaFrontend;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class HierarchyTest {

  @TempDir private Path root;

  private ProbedCode code() {
    return ProbedCode.in(root)
        .with("package a;\npublic interface Store { void keep(); }")
        .with("package a;\nclass Disk implements Store { public void keep() {} }")
        .with("package a;\nclass Cache extends Disk { class Part implements a.Store {} }")
        .with("package b;\nclass Shop implements other.Store {}")
        .with("package a;\nclass User extends Base<Store> { Store store; Disk disk; }");
  }

  private static TypeSymbol store(JavaProject project) {
    return project.type("a.Store").orElseThrow();
  }

  @Test
  void findsSubtypesNearestFirstAndParsesNoUser() {
    int parsed =
        code()
            .read(project -> {
              assertThat(project.subtypesOf(store(project)).map(TypeSymbol::qualifiedName))
                  .containsExactly("a.Cache.Part", "a.Disk", "a.Cache");
              return ((JavaFrontend) project.frontend()).parsedFiles().size();
            });

    assertThat(parsed).isEqualTo(4);
  }

  @Test
  void parsesOnlySubtypesThatMentionAWord() {
    int parsed =
        code()
            .read(project -> {
              assertThat(
                      project
                          .subtypesMentioning(store(project), "keep")
                          .map(TypeSymbol::qualifiedName))
                  .containsExactly("a.Disk");
              return ((JavaFrontend) project.frontend()).parsedFiles().size();
            });

    assertThat(parsed).isEqualTo(2);
  }

  @Test
  void aNameIsResolvedWithoutParsingItsType() {
    int parsed =
        code()
            .read(project -> {
              assertThat(store(project).resolveName("Disk").map(JavaType::name)).contains("a.Disk");
              return ((JavaFrontend) project.frontend()).parsedFiles().size();
            });

    assertThat(parsed).isEqualTo(1);
  }

  @Test
  void typesThatExtendOneAnotherEndTheSearch() {
    List<String> found =
        ProbedCode.in(root)
            .with("package a;\nclass Store extends Loop {}")
            .with("package a;\nclass Loop extends Store {}")
            .read(project ->
                project.subtypesOf(store(project)).map(TypeSymbol::qualifiedName).toList());

    assertThat(found).containsExactly("a.Loop");
  }
}
