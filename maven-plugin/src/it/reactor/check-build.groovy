import groovy.json.JsonSlurper

def root = basedir.toPath().toRealPath()
def reader = "transactional-topic-read-uncommitted: "
def writer = "hardcoded-transactional-id: "
def readerLine = /(?m)^\[ERROR] \Q${root.resolve('occupancy/src/main/java/com/stayinn/occupancy/OccupancyBoard.java')}\E:\[27,\d+] warning: ${reader}/
def writerLine = /(?m)^\[ERROR] \Q${root.resolve('reservation/src/main/java/com/stayinn/reservation/ReservationTransactions.java')}\E:\[22,\d+] warning: ${writer}/

def log = { new File(basedir, it).text }
def rules = { new JsonSlurper().parse(new File(basedir, it)).with { assert runs.size() == 1; runs[0].results*.ruleId } }

def parallel = log('parallel.log')
assert parallel =~ readerLine
assert parallel =~ writerLine
assert parallel.count(reader) == 1 && parallel.count(writer) == 1
assert parallel.count('Main checks: ') == 1
assert parallel.contains('on project occupancy: eoslint found 1 warning, 2 infos, and')
assert parallel.contains('on project reservation: eoslint found 1 warning, and')
// The last two are infos, which the log only counts.
assert !parallel.contains('commit-before-processing')
def ofReader = ['transactional-topic-read-uncommitted', 'failure-skipped-then-committed', 'commit-before-processing']
assert rules('parallel.sarif') == ofReader + ['hardcoded-transactional-id']

// The log and the report are complete although the build is not.
def first = log('first.log')
assert first =~ readerLine
assert first =~ writerLine
assert first.contains('on project occupancy: eoslint found 1 warning, 2 infos, and')
assert first =~ /eoslint found .*Other modules have 1 warning\./
assert !(parallel =~ /eoslint found .*Other modules/)
assert rules('first.sarif') == rules('parallel.sarif')

// The finding depends on the module that is not built.
def selected = log('selected.log')
assert selected =~ readerLine
assert !selected.contains(writer)
assert selected.contains('Other parts of the project have 1 finding.')
assert rules('selected.sarif') == ofReader

def child = log('child.log')
assert child =~ writerLine
assert !child.contains(reader)
assert rules('reservation/target/eoslint/eoslint.sarif') == ['hardcoded-transactional-id']

def named = log('named.log')
assert named =~ readerLine
assert named =~ writerLine

def quiet = log('quiet.log')
assert quiet =~ readerLine
assert quiet =~ writerLine
assert quiet.count(reader) == 1 && quiet.count(writer) == 1
