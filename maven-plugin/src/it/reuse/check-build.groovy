import java.nio.file.Files

def sarif = new File(basedir, 'target/eoslint/eoslint.sarif')
def verify = { String... options ->
  assert new File(basedir, 'target').deleteDir()
  // With the repositories that the invoker gives its own builds.
  def line = ["${System.getProperty('maven.home')}/bin/mvn${File.separator == '/' ? '' : '.cmd'}", '-B', '-nsu', 'verify', '-Deoslint.showInfos',
              '-gs', new File(basedir.parentFile, 'interpolated-settings.xml'), "-Dmaven.repo.local=$localRepositoryPath", *options]
  def builder = new ProcessBuilder(line*.toString()).directory(basedir).redirectErrorStream(true)
  builder.environment().keySet().removeAll(['EOSLINT_CACHE', 'CI', 'TF_BUILD', 'JENKINS_URL', 'TEAMCITY_VERSION', 'bamboo_buildKey'])
  builder.environment().MAVEN_OPTS = '-XX:TieredStopAtLevel=1 -XX:+UseSerialGC'
  def process = builder.start()
  def log = process.inputStream.getText('UTF-8')
  println log
  assert process.waitFor() == 1
  // Maven's summary of a failed module has its time.
  def problems = log.readLines().grep(~/\[(WARNING|ERROR)].*/)*.replaceFirst(/FAILURE \[.*]$/, 'FAILURE')
  [reused: log.contains('an earlier run is reused'), problems: problems, report: sarif.text]
}

// The invoker's own build has not used the cache.
def uncached = sarif.text
assert new File(localRepositoryPath, '.cache/eoslint/results').deleteDir()
def classes = new File(localRepositoryPath, '.cache/eoslint/classes')
assert classes.deleteDir()
def archives = { classes.listFiles().findAll { it.name.endsWith('.jsa') } }
def first = verify()
// A job that keeps no cache pays for no archive.
assert archives().isEmpty()
assert !first.reused && first.report == uncached
assert first.problems.any { it.contains('relay-1') }

// The module fails as before, and the deleted report is back.
assert verify() == first + [reused: true]
assert archives().isEmpty()
assert verify('-Deoslint.noCache') == first
// The second analysis has written it, and the later ones start with it.
assert archives()*.length().every { it > 1_000_000 } && archives().size() == 1

// This edit keeps the size and the time of the file.
def source = new File(basedir, 'relay/src/main/java/Relay.java')
def written = Files.getLastModifiedTime(source.toPath())
source.text = source.text.replace('relay-1', 'relay-2')
Files.setLastModifiedTime(source.toPath(), written)
def edited = verify()
assert !edited.reused && edited.report.contains('relay-2')
