import java.util.zip.ZipEntry
import java.util.zip.ZipOutputStream

// The build must fetch the jar itself.
assert new File(localRepositoryPath, 'com/shelfwise/price-settings').deleteDir()

def folder = new File(basedir, 'repository/com/shelfwise/price-settings/1.0')
folder.mkdirs()
new File(folder, 'price-settings-1.0.pom').text = '''<project><modelVersion>4.0.0</modelVersion>
<groupId>com.shelfwise</groupId><artifactId>price-settings</artifactId><version>1.0</version></project>'''
new ZipOutputStream(new FileOutputStream(new File(folder, 'price-settings-1.0.jar'))).withCloseable {
    it.putNextEntry(new ZipEntry('producer.properties'))
    it.write('bootstrap.servers=kafka:9092\ntransactional.id=prices\n'.getBytes('UTF-8'))
}
return true
