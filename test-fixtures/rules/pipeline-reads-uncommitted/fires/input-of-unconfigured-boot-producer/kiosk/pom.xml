<project>
  <modelVersion>4.0.0</modelVersion>
  <groupId>ferry</groupId>
  <artifactId>kiosk</artifactId>
  <version>1</version>
</project>
