package dev.eoslint.analyzer.infra.kustomize;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.config.ConfigEntry;
import dev.eoslint.analyzer.config.ConfigurationFiles;
import dev.eoslint.analyzer.infra.workload.Unrendered;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.project.TreeOnDisk;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class OverlayTest {
  private static final String ENV = "spec.template.spec.containers[0].env";

  private TreeOnDisk tree;

  @BeforeEach
  void aBase(@TempDir Path folder) {
    tree =
        TreeOnDisk.in(folder)
            .with(
                "base/kustomization.yaml",
                """
                resources: [app.yaml]
                namePrefix: shop-
                configMapGenerator: [{name: settings, literals: [A=1, B=2]}]
                """)
            .with("base/app.yaml", withVariables("{name: A, value: 1}, {name: B, value: 2}"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          {name: C, value: 3}; C 3 A 1 B 2
          {name: B, value: 3}; B 3 A 1
          {name: A, $patch: delete}; B 2
          {name: A, value: null}; A B 2
          {$patch: replace}, {name: C, value: 3}; C 3
          """)
  void strategicMergeJoinsVariablesByName(String items, String expected) {
    tree.with("prod/patch.yaml", withVariables(items));

    assertThat(valuesAt(ENV, "patches: [{path: patch.yaml}]")).isEqualTo(expected);
    assertThat(valuesAt(ENV, "patchesStrategicMerge:\n- |-\n" + withVariables(items).indent(2)))
        .isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          name: orders; add; /-; {name: C, value: 3}; A 1 B 2 C 3
          name: shop-.*rs; replace; /1/value; 3; A 1 B 3
          kind: Deployment; remove; /0; ~; B 2
          labelSelector: tier=back; add; ''; [{name: C, value: 3}]; C 3
          labelSelector: tier=front; remove; /0; ~; A 1 B 2
          """)
  void jsonPatchChangesItsTargets(
      String target, String operation, String path, String value, String expected) {
    tree.with(
        "prod/patch.yaml",
        "- {op: %s, path: /spec/template/spec/containers/0/env%s, value: %s}"
            .formatted(operation, path, value));

    assertThat(valuesAt(ENV, "patches: [{path: patch.yaml, target: {%s}}]".formatted(target)))
        .isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({"merge, 1 3", "replace, 3"})
  void generatorOfAComponentChangesThatOfTheBase(String behavior, String expected) {
    tree.with("extra/more.env", "B=3")
        .with(
            "extra/kustomization.yaml",
            "kind: Component\nconfigMapGenerator: [{name: settings, behavior: %s, envs: [more.env]}]"
                .formatted(behavior));

    assertThat(valuesAt("data", "components: [../extra]")).isEqualTo(expected);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "bases: [.]",
        "patches: [{target: {name: 'order[s]'}, patch: 'spec: {replicas: 2}'}]",
        "patches: [{target: {labelSelector: 'tier in (back)'}, patch: 'spec: {replicas: 2}'}]",
        "bases: [gone.yaml]",
        "replacements: [{path: r.yaml}]",
        "patches: [{target: {name: orders}, patch: '[{op: remove, path: /spec/x/7}]'}]"
      })
  void whatCannotBeAppliedIsNamedAndTheRestIsRendered(String instruction) {
    assertThat(overlay(instruction).rendering().unrendered().stream().map(Unrendered::site))
        .extracting(Site::file)
        .containsExactly("prod/kustomization.yaml");
    assertThat(valuesAt(ENV, instruction)).isEqualTo("A 1 B 2");
  }

  @Test
  void malformedPatchIsNotTakenForAnEmptyOne() {
    tree.with("prod/patch.yaml", "spec: [");

    assertThat(
            overlay("patches: [{path: patch.yaml}]").rendering().unrendered().stream()
                .map(Unrendered::site))
        .containsExactly(Site.startOf("prod/patch.yaml"));
  }

  private String valuesAt(String key, String instruction) {
    return overlay(instruction).manifests().stream()
        .flatMap(manifest -> manifest.under(key).stream())
        .map(ConfigEntry::value)
        .collect(Collectors.joining(" "));
  }

  private Overlay overlay(String instruction) {
    tree.with("prod/kustomization.yaml", "resources: [../base]\n" + instruction);
    List<Overlay> all = Overlay.in(new ConfigurationFiles(tree.sources(), any -> Optional.empty()));
    return all.get(all.size() - 1);
  }

  private static String withVariables(String items) {
    return """
    kind: Deployment
    metadata:
      name: orders
      labels: {tier: back}
    spec:
      template:
        spec:
          containers: [{name: app, env: [%s]}]
    """
        .formatted(items);
  }
}
