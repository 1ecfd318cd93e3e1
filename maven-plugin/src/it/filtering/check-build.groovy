// The repositories that the invoker gives its own builds, and one more profile.
def settings = new File(basedir, 'target/settings.xml')
settings.parentFile.mkdirs()
settings.text = new File(basedir.parentFile, 'interpolated-settings.xml').text
    .replace('</profiles>', '<profile><id>mine</id><properties><c>mine</c></properties></profile></profiles>')

def build = { String... options ->
  assert new File(basedir, 'relay/target').deleteDir()
  def line = ["${System.getProperty('maven.home')}/bin/mvn${File.separator == '/' ? '' : '.cmd'}", '-B', '-nsu', 'process-resources',
              '-Dorg.slf4j.simpleLogger.log.dev.eoslint=debug', '-gs', settings, "-Dmaven.repo.local=$localRepositoryPath", *options]
  def builder = new ProcessBuilder(line*.toString()).directory(basedir).redirectErrorStream(true)
  builder.environment().remove('EOSLINT_CACHE')
  builder.environment().MAVEN_OPTS = '-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -De=jvm'
  def process = builder.start()
  def log = process.inputStream.getText('UTF-8')
  println log
  assert process.waitFor() == 1

  // The finding quotes what Maven has really written.
  def id = new File(basedir, 'relay/target/classes/producer.properties').readLines()[0] - 'transactional.id='
  assert log.contains("'$id'") && !log.contains('analyzes again')
  [id: id, reused: log.contains('an earlier run is reused')]
}

def first = build('-Pprod,mine', '-Dpassword=walrus', '-Dbuild.number=1')
assert first.id == 'prod-own-mine-file-jvm-parent-shared-prod'

// Only a value that the analysis uses ends the reuse.
assert build('-Pprod,mine', '-Dpassword=narwhal', '-Dbuild.number=2') == first + [reused: true]
assert build('-Pprod,mine', '-Dpassword=walrus', '-Dc=user').id.startsWith('prod-own-user-')

assert build('-Deoslint.fork=false').id.startsWith('parent-own-own-')

new File(localRepositoryPath, '.cache/eoslint/results').eachFileRecurse(groovy.io.FileType.FILES) {
  assert !it.getText('ISO-8859-1').contains('walrus')
}
