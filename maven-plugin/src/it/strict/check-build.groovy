def off = new File(basedir, 'off.log').text
assert !off.contains('failure-skipped-then-committed')
assert off.contains('With -Deoslint.strict, the run looks for more.')

def on = new File(basedir, 'on.log').text
assert on =~ /(?m)^\[ERROR] .+Invoices\.java:\[17,\d+] warning: failure-skipped-then-committed: /
