def text = { new File(basedir, it).text }
def started = 'eoslint analyzes beside the build.'
def finding = 'hardcoded-transactional-id: '

// The compiler's output and its root of generated sources are no change.
for (log in ['early.log', 'parallel.log'].collect(text)) {
  assert log.count(started) == 1
  assert !log.contains('analyzes again')
  assert log.count('eoslint reports in the last module.') == 2
  assert log.count(finding) == 1
  assert log.contains('eoslint found 1 warning')
  assert log.contains('resume no later than with -rf :relay')
}
assert text('early.log').indexOf('Building jar') in 0..text('early.log').indexOf(finding)

// Without an early analysis, the module fails on its own finding.
def inMaven = text('in-maven.log')
assert !inMaven.contains(started) && !inMaven.contains('resume no later')
assert inMaven.contains('on project relay: eoslint found 1 warning')
assert text('early.sarif') == text('in-maven.sarif')
assert text('parallel.sarif') == text('in-maven.sarif')

assert text('dead.log').contains('The JVM of eoslint ended with exit code 1.')
assert text('dead.log').contains("Unrecognized VM option 'NoSuchOption'")

assert text('short.log').contains(':start ')
assert !text('short.log').contains(started)
