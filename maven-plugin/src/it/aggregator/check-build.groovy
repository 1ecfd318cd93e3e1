def check = new File(basedir, 'check.log').text

// The module lacks the configuration, so the top project reports for it.
assert check =~ /PriceFeed\.java.+hardcoded-transactional-id/
assert check.contains('on project all: eoslint found')
assert check =~ /mvn dev\.eoslint:eoslint-maven-plugin:\S+:why/
assert !check.contains('mvn eoslint:')

assert new File(basedir, '.eoslint-baseline.jsonl').text.contains('hardcoded-transactional-id')
