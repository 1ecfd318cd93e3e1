package dev.eoslint.lsp;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class BuildOutputTest {

  @TempDir private Path root;

  @ParameterizedTest
  @ValueSource(strings = {"target/classes", "build/classes/kotlin/main"})
  void noticesTheClassesOfKotlinModulesOnly(String folder) throws IOException {
    SampleProject.write(root.resolve("orders/src/main/kotlin/Orders.kt"), "class Orders");
    SampleProject.write(root.resolve("billing/src/main/java/Billing.java"), "class Billing {}");
    BuildOutput output = new BuildOutput(root);
    output.findModules(DiskState.of(root).files());
    assertThat(output.poll()).isEmpty();

    Path compiled = root.resolve("orders/" + folder + "/Orders.class");
    SampleProject.write(compiled, "compiled");
    SampleProject.write(root.resolve("billing/" + folder + "/Billing.class"), "compiled");

    assertThat(output.poll()).containsExactly(compiled);
    assertThat(output.poll()).isEmpty();
  }
}
