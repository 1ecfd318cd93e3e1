<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>

  <groupId>com.parcelway</groupId>
  <artifactId>tracking</artifactId>
  <version>1.0.0</version>

  <repositories>
    <repository>
      <id>company</id>
      <url>file://${companyRepository}</url>
    </repository>
  </repositories>

  <pluginRepositories>
    <pluginRepository>
      <id>release</id>
      <url>file://${eoslintRepository}</url>
    </pluginRepository>
  </pluginRepositories>

  <dependencies>
    <dependency>
      <groupId>org.springframework.boot</groupId>
      <artifactId>spring-boot-starter</artifactId>
      <version>3.5.6</version>
    </dependency>
    <dependency>
      <groupId>org.springframework.kafka</groupId>
      <artifactId>spring-kafka</artifactId>
      <version>3.3.10</version>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>dev.eoslint</groupId>
        <artifactId>eoslint-maven-plugin</artifactId>
        <version>${eoslintVersion}</version>
        <configuration>
          <formats>text=reports/findings.txt,gitlab=reports/gitlab.json,json=reports/findings.json</formats>
          <mapFormats>json=reports/map.json</mapFormats>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
