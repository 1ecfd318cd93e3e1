// The story of docs/ci.md. Every check runs through both the command and Maven.
import groovy.json.JsonSlurper

def run = { List line ->
  def builder = new ProcessBuilder(line*.toString()).directory(basedir).redirectErrorStream(true)
  builder.environment().keySet().removeIf { it.startsWith('GIT_') }
  builder.environment().MAVEN_OPTS = '-XX:TieredStopAtLevel=1 -XX:+UseSerialGC'
  builder.environment().EOSLINT_CACHE = 'off'
  def process = builder.start()
  [output: process.inputStream.getText('UTF-8'), exitCode: process.waitFor()]
}
def git = { String... arguments ->
  def outcome = run(['git', '-c', 'user.name=Test', '-c', 'user.email=test@example.com', '-c', 'commit.gpgsign=false', *arguments])
  assert outcome.exitCode == 0: outcome.output
}
def eoslint = { List arguments ->
  run(["${System.getProperty('java.home')}/bin/java", '-XX:TieredStopAtLevel=1', '-jar', commandJar, *arguments])
}
def mvn = { List arguments ->
  // With the repositories that the invoker gives its own builds.
  run(["${System.getProperty('maven.home')}/bin/mvn${File.separator == '/' ? '' : '.cmd'}", '-B', '-nsu',
       '-gs', new File(basedir.parentFile, 'interpolated-settings.xml'), "-Dmaven.repo.local=$localRepositoryPath", *arguments])
}
def takeReport = {
  def file = new File(basedir, 'target/report.json')
  def report = new JsonSlurper().parse(file, 'UTF-8')
  assert file.delete()
  report
}
def check = { List options = [], List mavenArguments = [] ->
  def command = eoslint(['--format', 'json=target/report.json', *options])
  println command.output
  def fromCommand = takeReport()
  def build = mvn(['eoslint:check', '-Deoslint.jsonFile=target/report.json', *mavenArguments])
  println build.output
  def fromBuild = takeReport()
  assert fromBuild.findings == fromCommand.findings
  assert fromBuild.summary == fromCommand.summary
  assert build.exitCode == command.exitCode
  [exitCode: command.exitCode, rules: fromCommand.findings*.rule, summary: fromCommand.summary, log: build.output]
}
def replace = { String path, String old, String replacement ->
  def file = new File(basedir, path)
  assert file.text.contains(old)
  file.text = file.text.replace(old, replacement)
}
def baseline = new File(basedir, '.eoslint-baseline.jsonl')

// The invoker's own build has listed the rules and written a baseline, which is set aside for comparison.
assert new File(basedir, 'build.log').text.contains('fixed-transactional-id-with-replicas')
def baselineOfMaven = baseline.text
assert baseline.delete()

// Legacy findings fail the build.
git 'init', '-qb', 'main'
def legacy = check()
assert legacy.exitCode == 1
assert legacy.rules == ['hardcoded-transactional-id', 'transactional-topic-read-uncommitted']

// Both write the same baseline, which makes it green.
assert eoslint(['baseline', '--fail-on=info']).exitCode == 0
assert baseline.text == baselineOfMaven
git 'add', 'pom.xml', 'k8s', 'src', baseline.name
git 'commit', '-qm', 'Adopt eoslint'
def adopted = check()
assert adopted.exitCode == 0 && adopted.rules == [] && adopted.summary.baselined == 2

// A branch raises the replicas. The baseline and the merge base each single out what that breaks.
git 'checkout', '-qb', 'scale-out'
replace 'k8s/orders.yaml', 'replicas: 1', 'replicas: 3'
git 'commit', '-qam', 'Run three replicas'
[check(), check(['--no-baseline', '--changed-since', 'main'], ['-Deoslint.noBaseline', '-Deoslint.changedSince=main'])].each {
  assert it.exitCode == 1
  assert it.rules == ['fixed-transactional-id-with-replicas']
}

// The fix makes it green and leaves an entry to prune.
replace 'src/main/java/com/shelfwise/orders/Orders.java', '"orders-tx"', '"orders-tx-" + System.getenv("HOSTNAME")'
def fixed = check([], ['eoslint:baseline', '-Deoslint.baseline.prune'])
assert fixed.exitCode == 0 && fixed.rules == []
assert fixed.log.contains('The baseline has 1 entry to prune.')
assert fixed.log.contains('1 entry (0 added, 1 removed)')

// That entry was for an info. The stale entry of a warning fails even a check that looks for no infos.
new File(basedir, 'src/main/java/com/shelfwise/orders/Orders.java').text = 'package com.shelfwise.orders; class Orders {}'
def unpruned = check(['--fail-on-stale-baseline', '--min-severity=warning'], ['-Deoslint.failOnStaleBaseline', '-Deoslint.minimumSeverity=warning'])
assert unpruned.exitCode == 1 && unpruned.rules == []
assert unpruned.log =~ /\[ERROR] Run 'mvn .*baseline -Deoslint.baseline.prune'/
