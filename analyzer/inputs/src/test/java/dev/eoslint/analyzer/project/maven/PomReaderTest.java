package dev.eoslint.analyzer.project.maven;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.eoslint.analyzer.project.model.BuildFileException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class PomReaderTest {

  @Test
  void theProjectIsToldApartFromItsParentAndDependencies() {
    Pom pom =
        new Pom(
            "",
            PomReader.read(
                """
                <project xmlns="http://maven.apache.org/POM/4.0.0">
                  <parent>
                    <groupId>com.acme</groupId>
                    <artifactId>parent</artifactId>
                    <version>1.0</version>
                  </parent>
                  <artifactId> orders </artifactId>
                  <packaging>pom</packaging>
                  <properties><a.b>c</a.b></properties>
                  <dependencies>
                    <dependency>
                      <groupId>g</groupId>
                      <artifactId>x</artifactId>
                      <exclusions>
                        <exclusion><groupId>h</groupId><artifactId>y</artifactId></exclusion>
                      </exclusions>
                    </dependency>
                  </dependencies>
                  <profiles>
                    <profile>
                      <properties><a.b>d</a.b></properties>
                      <dependencies>
                        <dependency><groupId>g</groupId><artifactId>z</artifactId></dependency>
                      </dependencies>
                    </profile>
                  </profiles>
                </project>
                """));
    EffectivePom project = new EffectivePom(List.of(pom));

    assertThat(pom.coordinates()).isEqualTo("com.acme:orders");
    assertThat(pom.model().getPackaging()).isEqualTo("pom");
    assertThat(project.externalParentVersion("com.acme:parent")).contains("1.0");
    assertThat(project.property("a.b")).contains("c");
    assertThat(project.dependencies()).containsOnlyKeys("g:x");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "no xml",
        "<project>",
        "<project><groupId>g</groupId></project>",
        "<settings><artifactId>a</artifactId></settings>",
        "<!DOCTYPE x [<!ENTITY e SYSTEM \"entity.txt\">]><project>&e;</project>"
      })
  void otherTextIsNoProject(String text) {
    assertThatThrownBy(() -> PomReader.read(text)).isInstanceOf(BuildFileException.class);
  }
}
