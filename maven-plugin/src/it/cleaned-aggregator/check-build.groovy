def log = new File(basedir, 'build.log').text

assert log.indexOf('(default-clean) @ all') > log.indexOf(':check (default) @ relay')
assert log.contains('BUILD SUCCESS')
assert log.count('[hardcoded-transactional-id]') == 1
for (report in ['eoslint.sarif', 'eoslint.txt', 'eoslint-map.html']) {
  assert new File(basedir, "target/eoslint/$report").text.contains('hardcoded-transactional-id')
}
