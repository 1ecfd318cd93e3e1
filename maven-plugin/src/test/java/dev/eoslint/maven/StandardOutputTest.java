package dev.eoslint.maven;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.FileOutputStream;
import java.util.Properties;
import org.junit.jupiter.api.Test;

final class StandardOutputTest {

  @Test
  void onlyTheDaemonPrintsThroughSystemOut() {
    Properties properties = new Properties();
    assertThat(StandardOutput.of(properties)).isInstanceOf(FileOutputStream.class);

    properties.setProperty("mvnd.id", "4f2a91c0");
    assertThat(StandardOutput.of(properties)).isSameAs(System.out);
  }
}
