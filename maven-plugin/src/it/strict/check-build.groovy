def off = new File(basedir, 'off.log').text
assert off =~ /(?m)^\[INFO] .+Invoices\.java:\[17,\d+] failure-skipped-then-committed: /
assert off.contains('With -Deoslint.strict, the run would fail on 1 more finding.')

def on = new File(basedir, 'on.log').text
assert on =~ /(?m)^\[ERROR] .+Invoices\.java:\[17,\d+] warning: failure-skipped-then-committed: /
