package dev.eoslint.maven;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.ExecutionException;
import org.apache.maven.plugin.MojoExecutionException;
import org.junit.jupiter.api.Test;

final class RemoteFailureTest {

  @Test
  void faultKeepsItsTypeAndItsPlace() {
    MojoExecutionException fault = Analyzer.fault(new IllegalStateException("no frame"));

    MojoExecutionException arrived = RemoteFailure.of(fault).toException();

    assertThat(arrived).hasMessage(fault.getMessage());
    assertThat(arrived.getCause()).hasMessage("java.lang.IllegalStateException: no frame");
    assertThat(arrived.getCause().getStackTrace()[0].getMethodName())
        .isEqualTo("faultKeepsItsTypeAndItsPlace");
  }

  @Test
  void lackOfMemoryNamesTheParameter() {
    MojoExecutionException fault = Analyzer.fault(new ExecutionException(new OutOfMemoryError()));

    assertThat(RemoteFailure.of(fault).message()).contains("-Deoslint.jvmArgs=-Xmx2g");
  }
}
