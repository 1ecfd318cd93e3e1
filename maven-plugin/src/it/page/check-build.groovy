def text = { new File(basedir, it).text }
def library = 'org.eclipse.elk.alg.layered'

assert text('check.log').contains('eoslint-reports')
assert !text('check.log').contains(library) && !text('check.log').contains('org.eclipse.xtext.xbase.lib')
assert text('declared.log').contains(library)

// The JVM that 'start' has begun writes the first page.
assert !text('page.log').contains('analyzes again')
for (page in ['check.html', 'map.html']) {
  assert text(page).contains('"diagrams":[{')
}
