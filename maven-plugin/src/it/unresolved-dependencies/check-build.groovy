def log = new File(basedir, 'build.log').text

assert log =~ /PriceFeed\.java.+hardcoded-transactional-id/
assert log.contains("'rounding.pom' could not be resolved by the build")
assert !(log =~ /The library '.+' does not exist/)
assert !log.contains("'test-kit")
assert new File(basedir, 'target/eoslint/classpath.txt').text.contains('price-settings-1.0.jar')
