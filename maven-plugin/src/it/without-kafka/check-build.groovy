def text = { new File(basedir, it).text }

// Maven warns of a POM that it has looked for in vain, and eoslint of the jar.
for (log in ['website.log', 'catalog.log'].collect(text)) {
  assert log.contains('BUILD SUCCESS')
  assert !log.contains('never-fetched')
}
assert text('website.sarif').contains('"executionSuccessful": true')
assert new File(localRepositoryPath, 'org/bookbinders/covers/1.0/covers-1.0.jar').file

assert text('portal.log').contains("Unrecognized VM option 'NoSuchOption'")
assert text('payments.log') =~ /Payments\.java.+external-effect-in-transaction/
