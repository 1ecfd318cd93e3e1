// Follows docs/tutorial.md as a reader does, once the invoker has installed the plugin.
// A 'console' block holds commands and lines of their output. A block that names a file adds lines to it, or creates it.
import java.nio.file.Files
import java.util.regex.Pattern

def checkout = new File(basedir, '../../../..').canonicalFile
// The page copies its service to a folder beside the clone, so the clone gets a stand-in.
def workspace = File.createTempDir()
def folder = new File(workspace, 'eoslint')
assert folder.mkdir()
Files.createSymbolicLink(new File(folder, 'test-fixtures').toPath(), new File(checkout, 'test-fixtures').toPath())

def read = { String page -> new File(checkout, page).getText('UTF-8').normalize() }
def run = { String command ->
  def builder = new ProcessBuilder('sh', '-c', '''
    mvn() { "$MAVEN" -B -ntp -nsu -gs "$SETTINGS" "-Dmaven.repo.local=$REPOSITORY" "$@"; }
    git() { command git -c user.name=Test -c user.email=test@example.com -c commit.gpgsign=false "$@"; }
    ''' + command).directory(folder).redirectErrorStream(true)
  builder.environment().keySet().removeIf { it.startsWith('GIT_') }
  builder.environment().putAll(
      MAVEN: System.getProperty('maven.home') + '/bin/mvn',
      MAVEN_OPTS: '-XX:TieredStopAtLevel=1 -XX:+UseSerialGC',
      SETTINGS: new File(basedir.parentFile, 'interpolated-settings.xml').path,
      REPOSITORY: localRepositoryPath.path)
  def process = builder.start()
  [output: process.inputStream.getText('UTF-8'), exitCode: process.waitFor()]
}
def addPlugin = { File pom ->
  def snippet = read('README.md').find(/(?ms)^<plugin>.*?^<\/plugin>/)
  pom.text = pom.text.replace('<plugins>', "<plugins>\n$snippet")
}
def type = { String command, List<String> shown ->
  if (command.startsWith('cd ')) {
    folder = new File(folder, command - 'cd ').canonicalFile
    addPlugin(new File(folder, 'pom.xml'))
    return
  }
  def outcome = run(command)
  println "\$ $command\n$outcome.output"
  def printed = outcome.output.readLines().iterator()
  for (line in shown) {
    def pattern = line.split(/\.\.\./, -1).collect { Pattern.quote(it) }.join('.*')
    assert printed.any { it ==~ pattern }: "'$command' does not print this line, or not in this order: $line"
  }
  assert outcome.exitCode == ('[ERROR] BUILD FAILURE' in shown ? 1 : 0)
}
// The first and last line of the block find its place in the file.
def edit = { File file, List<String> block ->
  if (!file.exists()) {
    file.text = block.join('\n') + '\n'
    return
  }
  def lines = file.readLines()
  def first = lines.indexOf(block.first())
  assert first >= 0
  def last = lines.findIndexOf(first + 1) { it == block.last() }
  assert last > first && block*.trim().containsAll(lines[first..last]*.trim())
  lines[first..last] = block
  file.text = lines.join('\n') + '\n'
}

try {
  def page = read('docs/tutorial.md')
  page.eachMatch(/(?ms)^```(\w+) ?(\S*)\n(.*?)^```/) { all, language, path, text ->
    if (path) {
      edit(new File(folder, path), text.readLines())
    } else if (language == 'console') {
      text.split(/(?m)^[$] /).tail()*.readLines().each { type(it.head(), it.tail()) }
    }
  }
  assert new File(folder, 'target/eoslint/eoslint-github.txt').exists(): 'The pull request was not checked.'
  def job = (read('docs/ci.md') =~ /(?m)- run: (mvn .*)$/)[0][1]
  assert page.contains("\$ $job\n"): 'The page does not run the command of the CI job.'

  // The service has started in the last step. That proves the table only if it does not start without it.
  for (resources in ['src/main/resources', 'target/classes']) {
    assert new File(folder, "$resources/db/inbox.sql").delete()
  }
  def start = run(page.find(/mvn spring-boot:run.*/))
  assert start.exitCode == 1 && start.output.contains('CREATE TABLE kafka_inbox')
} finally {
  // Unlike deleteDir(), rm follows no link into the checkout.
  ['rm', '-rf', workspace.path].execute().waitFor()
}
true
