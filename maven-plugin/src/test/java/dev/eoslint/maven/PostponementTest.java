package dev.eoslint.maven;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugin.MojoFailureException;
import org.junit.jupiter.api.Test;

final class PostponementTest {

  private static final List<String> KOTLIN = List.of("orders", "billing");

  private final Map<Object, Object> shared = new HashMap<>();
  private final List<String> done = new ArrayList<>();

  @Test
  void theLastKotlinModuleDoesTheWorkOfThoseBeforeIt()
      throws MojoExecutionException, MojoFailureException {
    assertThat(arrive("check", "parent")).isFalse();
    assertThat(arrive("check", "orders")).isFalse();
    assertThat(arrive("map", "billing")).isFalse();
    assertThat(done).isEmpty();

    assertThat(arrive("check", "billing")).isTrue();
    assertThat(arrive("check", "reports")).isTrue();
    assertThat(done).containsExactly("parent", "orders", "billing", "reports");
  }

  @Test
  void aFailureThatWasPutOffFailsTheBuild() throws MojoExecutionException, MojoFailureException {
    Postponement.Work failing =
        () -> {
          throw new MojoFailureException("found");
        };
    assertThat(new Postponement(shared, "check").run("orders", KOTLIN, failing)).isFalse();

    assertThatThrownBy(() -> arrive("check", "billing"))
        .isInstanceOf(MojoFailureException.class)
        .hasMessage("found");
  }

  @Test
  void workIsDoneOnceAtTheEndIfTheAwaitedModuleNeverComes()
      throws MojoExecutionException, MojoFailureException {
    assertThat(arrive("check", "orders")).isFalse();

    new Postponement(shared, "check").runWaiting();
    new Postponement(shared, "check").runWaiting();

    assertThat(done).containsExactly("orders");
  }

  private boolean arrive(String execution, String module)
      throws MojoExecutionException, MojoFailureException {
    return new Postponement(shared, execution).run(module, KOTLIN, () -> done.add(module));
  }
}
