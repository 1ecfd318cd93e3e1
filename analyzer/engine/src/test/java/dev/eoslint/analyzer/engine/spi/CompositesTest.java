package dev.eoslint.analyzer.engine.spi;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Method;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class CompositesTest {
  @ParameterizedTest
  @ValueSource(classes = {CompositeSemantics.class, CompositeFramework.class})
  void forwardsEveryHook(Class<?> composite) {
    assertThat(composite.getMethods()).filteredOn(Method::isDefault).isEmpty();
  }
}
