import java.util.zip.ZipEntry
import java.util.zip.ZipOutputStream

// The builds must fetch the jars themselves.
assert new File(localRepositoryPath, 'org/bookbinders').deleteDir()

def publish = { String name, String settings, String dependencies ->
  def folder = new File(basedir, "repository/org/bookbinders/$name/1.0")
  folder.mkdirs()
  new File(folder, "$name-1.0.pom").text = """<project><modelVersion>4.0.0</modelVersion>
<groupId>org.bookbinders</groupId><artifactId>$name</artifactId><version>1.0</version>
<dependencies>$dependencies</dependencies></project>"""
  new ZipOutputStream(new FileOutputStream(new File(folder, "$name-1.0.jar"))).withCloseable {
    it.putNextEntry(new ZipEntry('application.properties'))
    it.write(settings.getBytes('UTF-8'))
  }
}
publish('covers', 'color=red', '')
publish('runtime', 'spring.kafka.producer.transaction-id-prefix=portal-', '')
publish('platform', '',
    '<dependency><groupId>org.bookbinders</groupId><artifactId>runtime</artifactId><version>1.0</version></dependency>')
return true
