def text = { new File(basedir, it).text }
def started = 'eoslint analyzes beside the build.'
def finding = 'hardcoded-transactional-id: '

// The faulty module fails, and not the last one.
for (log in ['early.log', 'parallel.log'].collect(text)) {
  assert log.count(started) == 1
  assert !log.contains('analyzes again')
  assert log.count(finding) == 1
  assert log.contains('on project relay: eoslint found 1 warning')
}
assert text('early.log') =~ /last \.+ SKIPPED/

// The compiler's output and its root of generated sources are no change.
def alone = text('alone.log')
assert alone.count(started) == 1 && !alone.contains('analyzes again')
assert alone.indexOf('Building jar') in alone.indexOf(started)..alone.indexOf('Analyzed ')

// Without an early analysis, the same module fails.
def inMaven = text('in-maven.log')
assert !inMaven.contains(started)
assert inMaven.contains('on project relay: eoslint found 1 warning')
assert text('early.sarif') == text('in-maven.sarif')
assert text('parallel.sarif') == text('in-maven.sarif')

assert text('dead.log').contains('The JVM of eoslint ended with exit code 1.')
assert text('dead.log').contains("Unrecognized VM option 'NoSuchOption'")

assert text('short.log').contains(':start ')
assert !text('short.log').contains(started)
