package dev.eoslint.kotlinproofs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.jetbrains.kotlin.cli.common.ExitCode;
import org.jetbrains.kotlin.cli.jvm.K2JVMCompiler;

/** Runs Kotlin's compiler against the class path of the tests. */
enum Compiler {
  CURRENT,
  /** Lambdas are classes, and strings are joined by a StringBuilder. */
  AS_KOTLIN_1(
      "-language-version=1.9",
      "-Xlambdas=class",
      "-Xsam-conversions=class",
      "-Xstring-concat=inline");

  private final List<String> options;

  Compiler(String... options) {
    this.options = List.of(options);
  }

  void compile(Path sources, Path classes) {
    ByteArrayOutputStream log = new ByteArrayOutputStream();
    String[] arguments =
        Stream.concat(
                Stream.of(
                    "-no-stdlib",
                    "-no-reflect",
                    "-nowarn",
                    "-jvm-target",
                    "17",
                    "-cp",
                    System.getProperty("java.class.path"),
                    "-d",
                    classes.toString(),
                    sources.toString()),
                options.stream())
            .toArray(String[]::new);

    ExitCode code = new K2JVMCompiler().exec(new PrintStream(log, true, UTF_8), arguments);

    assertThat(code).as(log.toString(UTF_8)).isEqualTo(ExitCode.OK);
  }
}
