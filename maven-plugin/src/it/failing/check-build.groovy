import groovy.json.JsonSlurper

def log = new File(basedir, 'build.log').text
def root = basedir.toPath().toRealPath()
def relay = root.resolve('src/main/java/com/shelfwise/pricing/PriceRelay.java')
def report = root.resolve('target/eoslint/eoslint.sarif')

// In the form of Maven's own compiler, which editors turn into links.
assert log =~ /(?m)^\[ERROR] \Q${relay}\E:\[27,31] warning: hardcoded-transactional-id: .+$/
assert log =~ /(?m)hardcoded-transactional-id: .+\R {10}why: /
assert log =~ /(?m)^ {10}fix: .{1,133}$/
assert log =~ /(?m)^\[INFO] Main checks: .*transactional-id 1 failed.*\.\R\[INFO] 1 (warning|error)\./
assert log.contains("and in the report '$report'")

// A failure of the build, not an error of the plugin.
assert log =~ /eoslint found 1 (warning|error), and 'failOn' is 'warning'\.\R.*The findings are listed above/
assert log.contains('mvn eoslint:why -Deoslint.at=src/main/java/com/shelfwise/pricing/PriceRelay.java:27')
assert log.contains('// eoslint:ignore[hardcoded-transactional-id] REASON')
assert log.count('To accept') == 1
assert log.contains('MojoFailureException')

// The goal runs after the jar was made.
assert root.resolve('target/pricing-1.0.0.jar').toFile().file

def sarif = new JsonSlurper().parse(report.toFile())
assert sarif.runs.size() == 1
assert sarif.runs[0].results*.ruleId == ['hardcoded-transactional-id']
assert sarif.runs[0].results[0].locations[0].physicalLocation.artifactLocation.uri
    .endsWith('src/main/java/com/shelfwise/pricing/PriceRelay.java')
assert sarif.runs[0].tool.driver.version
