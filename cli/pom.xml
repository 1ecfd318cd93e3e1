<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>dev.eoslint</groupId>
    <artifactId>eoslint-parent</artifactId>
    <version>${revision}</version>
  </parent>

  <artifactId>eoslint-cli</artifactId>

  <name>eoslint command line</name>
  <description>The eoslint command.</description>

  <dependencies>
    <dependency>
      <groupId>commons-cli</groupId>
      <artifactId>commons-cli</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.eoslint</groupId>
      <artifactId>eoslint-analyzer</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.eoslint</groupId>
      <artifactId>eoslint-lsp</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.eoslint</groupId>
      <artifactId>eoslint-reports</artifactId>
    </dependency>
    <dependency>
      <groupId>dev.eoslint</groupId>
      <artifactId>eoslint-rules</artifactId>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <resources>
      <resource>
        <directory>src/main/resources</directory>
      </resource>
      <resource>
        <targetPath>META-INF/licenses</targetPath>
        <directory>..</directory>
        <includes>
          <include>LICENSE</include>
        </includes>
      </resource>
      <!-- What SampleRun lints to learn which classes a run needs. -->
      <resource>
        <targetPath>dev/eoslint/cli/archive/samples</targetPath>
        <directory>../test-fixtures/applications</directory>
        <excludes>
          <exclude>*-repaired/**</exclude>
          <exclude>**/target/**</exclude>
        </excludes>
      </resource>
    </resources>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-assembly-plugin</artifactId>
        <executions>
          <execution>
            <id>zip</id>
            <goals>
              <goal>single</goal>
            </goals>
            <phase>verify</phase>
            <configuration>
              <descriptors>
                <descriptor>src/main/assembly/bin.xml</descriptor>
              </descriptors>
              <finalName>eoslint-${project.version}</finalName>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <!-- For ThirdPartyLicensesTest. -->
          <execution>
            <id>bundled-libraries</id>
            <goals>
              <goal>list</goal>
            </goals>
            <phase>generate-test-resources</phase>
            <configuration>
              <includeScope>runtime</includeScope>
              <excludeGroupIds>dev.eoslint</excludeGroupIds>
              <outputFile>${project.build.directory}/bundled-libraries.txt</outputFile>
            </configuration>
          </execution>
          <execution>
            <id>license-notices</id>
            <goals>
              <goal>unpack-dependencies</goal>
            </goals>
            <phase>prepare-package</phase>
            <configuration>
              <includeScope>runtime</includeScope>
              <excludeGroupIds>dev.eoslint</excludeGroupIds>
              <includes>META-INF/*LICENSE*,META-INF/*NOTICE*,about.html,licenses/*</includes>
              <outputDirectory>${project.build.outputDirectory}/META-INF/licenses</outputDirectory>
              <overWriteReleases>true</overWriteReleases>
              <stripType>true</stripType>
              <stripVersion>true</stripVersion>
              <useSubDirectoryPerArtifact>true</useSubDirectoryPerArtifact>
              <fileMappers>
                <fileMapper implementation="org.codehaus.plexus.components.io.filemappers.FlattenFileMapper"/>
              </fileMappers>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <archive>
            <manifest>
              <addDefaultImplementationEntries>true</addDefaultImplementationEntries>
              <mainClass>dev.eoslint.cli.Main</mainClass>
            </manifest>
          </archive>
        </configuration>
      </plugin>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-shade-plugin</artifactId>
        <executions>
          <execution>
            <id>standalone-jar</id>
            <goals>
              <goal>shade</goal>
            </goals>
            <configuration>
              <createDependencyReducedPom>false</createDependencyReducedPom>
              <finalName>eoslint</finalName>
              <!-- Keeps a release within Maven Central's monthly allowance. A class that a filter includes is always kept. -->
              <minimizeJar>true</minimizeJar>
              <shadedArtifactAttached>true</shadedArtifactAttached>
              <shadedClassifierName>all</shadedClassifierName>
              <filters>
                <!-- The license notices are kept per library, in META-INF/licenses. -->
                <filter>
                  <artifact>*:*</artifact>
                  <excludes>
                    <exclude>META-INF/*LICENSE*</exclude>
                    <exclude>META-INF/*NOTICE*</exclude>
                    <exclude>META-INF/DEPENDENCIES</exclude>
                    <exclude>META-INF/proguard/**</exclude>
                    <exclude>META-INF/versions/**</exclude>
                    <exclude>licenses/**</exclude>
                    <exclude>module-info.class</exclude>
                  </excludes>
                </filter>
                <!-- Keeps the parts of the Java API that the command does not call. -->
                <filter>
                  <artifact>dev.eoslint:*</artifact>
                  <includes>
                    <include>**</include>
                  </includes>
                </filter>
                <!-- Signatures do not hold for a merged jar, and the rest describes Eclipse plug-ins. -->
                <filter>
                  <artifact>org.eclipse.*:*</artifact>
                  <excludes>
                    <exclude>**/*._trace</exclude>
                    <exclude>**/*.html</exclude>
                    <exclude>**/*.melk</exclude>
                    <exclude>META-INF/ECLIPSE_.*</exclude>
                  </excludes>
                </filter>
                <!-- EMF and ELK load classes by name. Their icons and models serve only Eclipse. -->
                <filter>
                  <artifact>org.eclipse.e*:*</artifact>
                  <includes>
                    <include>META-INF/maven/**</include>
                    <include>META-INF/services/**</include>
                    <include>org/**</include>
                    <include>plugin.properties</include>
                  </includes>
                  <!-- A layered layout edits and stores no model, attaches no comments and packs no polyominoes. -->
                  <excludes>
                    <exclude>org/eclipse/elk/alg/common/polyomino/**</exclude>
                    <exclude>org/eclipse/elk/alg/common/spore/**</exclude>
                    <exclude>org/eclipse/elk/core/comments/**</exclude>
                    <exclude>org/eclipse/emf/common/command/**</exclude>
                    <exclude>org/eclipse/emf/ecore/xmi/**</exclude>
                    <exclude>org/eclipse/emf/ecore/xml/**</exclude>
                  </excludes>
                </filter>
                <!-- Fixes edit the text, and never print a tree. -->
                <filter>
                  <artifact>com.github.javaparser:*</artifact>
                  <excludes>
                    <exclude>**/printer/concretesyntaxmodel/**</exclude>
                    <exclude>**/printer/lexicalpreservation/**</exclude>
                  </excludes>
                </filter>
                <!-- Gson loads some of its adapters by name. -->
                <filter>
                  <artifact>com.google.code.gson:gson</artifact>
                  <includes>
                    <include>**</include>
                  </includes>
                </filter>
                <!-- Only its table of character widths is used. -->
                <filter>
                  <artifact>org.jline:jline-terminal</artifact>
                  <includes>
                    <include>META-INF/maven/**</include>
                    <include>org/jline/utils/WCWidth*</include>
                  </includes>
                </filter>
                <!-- Only its escape sequences are used. -->
                <filter>
                  <artifact>org.fusesource.jansi:jansi</artifact>
                  <excludes>
                    <exclude>**/native/**</exclude>
                    <exclude>META-INF/native-image/**</exclude>
                  </excludes>
                </filter>
              </filters>
              <transformers>
                <!-- The messages of EMF. -->
                <transformer implementation="org.apache.maven.plugins.shade.resource.AppendingTransformer">
                  <resource>plugin.properties</resource>
                </transformer>
                <transformer implementation="org.apache.maven.plugins.shade.resource.ManifestResourceTransformer"/>
                <transformer implementation="org.apache.maven.plugins.shade.resource.ServicesResourceTransformer"/>
              </transformers>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>build-helper-maven-plugin</artifactId>
        <configuration>
          <sources>
            <source>../analyzer/analyzer/src/testFixtures/java</source>
          </sources>
        </configuration>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <!-- Adds the VS Code package to the zip. Needs Node.js, and `npm ci` in editors/vscode. -->
    <profile>
      <id>vscode</id>
      <build>
        <plugins>
          <plugin>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>exec-maven-plugin</artifactId>
            <executions>
              <!-- After the jar, which it contains, and before the zip. -->
              <execution>
                <id>vsix</id>
                <goals>
                  <goal>exec</goal>
                </goals>
                <phase>pre-integration-test</phase>
                <configuration>
                  <executable>npm</executable>
                  <arguments>
                    <argument>run</argument>
                    <argument>package</argument>
                    <argument>--</argument>
                    <argument>--out=${project.build.directory}/eoslint.vsix</argument>
                  </arguments>
                  <environmentVariables>
                    <EOSLINT_JAR>${project.build.directory}/eoslint.jar</EOSLINT_JAR>
                  </environmentVariables>
                  <workingDirectory>${project.basedir}/../editors/vscode</workingDirectory>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
