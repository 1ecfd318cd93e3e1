<project>
  <modelVersion>4.0.0</modelVersion>
  <groupId>ferry</groupId>
  <artifactId>tickets</artifactId>
  <version>1</version>
</project>
