package dev.eoslint.differential.environments;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.Map;
import org.junit.jupiter.api.Test;

final class KubeletTest {
  private static final String MANIFESTS =
      """
      kind: ConfigMap
      metadata: {name: shared}
      data: {A: map, B: map, ID: $(POD)}
      ---
      kind: Secret
      metadata: {name: shared}
      data: {B: c2VjcmV0}
      stringData: {C: plain}
      ---
      kind: Deployment
      spec:
        template:
          spec:
            volumes:
            - {name: map, configMap: {name: shared}}
            - {name: secret, secret: {secretName: shared}}
            containers:
            - args: [--id=$(POD), $(HOSTNAME), $$(POD)]
              envFrom:
              - configMapRef: {name: shared}
              - secretRef: {name: shared}
              env:
              - {name: A, value: inline}
              - {name: EARLY, value: $(POD)}
              - {name: POD, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
              - {name: LATE, value: $(POD)-$(B)}
              - {name: KEY, valueFrom: {configMapKeyRef: {name: shared, key: ID}}}
              - {name: NONE, valueFrom: {secretKeyRef: {name: shared, key: X, optional: true}}}
              volumeMounts:
              - {name: map, mountPath: /app/one, subPath: A}
              - {name: secret, mountPath: /etc/all}
      """;

  private final Pod pod = new Kubelet(MANIFESTS).start("pod1");

  @Test
  void laterSourcesWin() {
    assertThat(pod.variables()).containsEntry("A", "inline").containsEntry("B", "secret");
  }

  @Test
  void expandsOnlyInlineValuesAndOnlyFromEarlierVariables() {
    assertThat(pod.variables())
        .containsEntry("LATE", "pod1-secret")
        .containsEntry("EARLY", "$(POD)")
        .containsEntry("ID", "$(POD)")
        .containsEntry("KEY", "$(POD)");
  }

  @Test
  void expandsArgumentsBeforeTheHostNameIsSet() {
    assertThat(pod.args()).containsExactly("--id=pod1", "$(HOSTNAME)", "$(POD)");
    assertThat(pod.variables()).containsEntry("HOSTNAME", "pod1");
  }

  @Test
  void mountsFoldersAndSingleFiles() {
    assertThat(pod.files())
        .isEqualTo(Map.of("app/one", "map", "etc/all/B", "secret", "etc/all/C", "plain"));
  }

  @Test
  void onlyAnOptionalKeyMayBeMissing() {
    assertThat(pod.variables()).doesNotContainKey("NONE");
    Kubelet strict = new Kubelet(MANIFESTS.replace(", optional: true", ""));
    assertThatThrownBy(() -> strict.start("pod1")).hasMessageContaining("no key");
  }
}
