import groovy.json.JsonSlurper

// Only a slow machine logs progress.
def log = new File(basedir, 'build.log').readLines().findAll { !it.contains('eoslint is still analyzing') }
def goal = log.findIndexOf { it.contains(':check (default) @ prices') }
assert goal >= 0

// Three lines, and then the end of the build.
assert log[goal + 1] ==~ /\[INFO] Main checks: .*transactional-id 1 passed.*\./
assert log[goal + 2] ==~ /\[INFO] Analyzed \d+ files in .+ s\. Checked 1 producer.*\./
assert log[goal + 3] == '[INFO] No findings.'
assert log[goal + 4].startsWith('[INFO] -----')

def sarif = new JsonSlurper().parse(new File(basedir, 'target/eoslint/eoslint.sarif'))
assert sarif.runs[0].results == []
assert sarif.runs[0].tool.driver.rules*.id.contains('hardcoded-transactional-id')

def json = new JsonSlurper().parse(new File(basedir, 'reports/eoslint.json'))
assert json.findings == []
assert json.summary.usesKafka
