<project xmlns="http://maven.apache.org/POM/4.0.0">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>example.ferry</groupId>
    <artifactId>ferry</artifactId>
    <version>1</version>
  </parent>
  <artifactId>timetable</artifactId>
  <dependencies>
    <dependency>
      <groupId>example.ferry</groupId>
      <artifactId>clients</artifactId>
      <version>1</version>
    </dependency>
  </dependencies>
</project>
