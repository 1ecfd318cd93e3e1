package dev.eoslint.analyzer.engine.interpreter;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.analyzer.engine.Probe;
import dev.eoslint.analyzer.engine.ProbedCode;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.entry.EntryPoints;
import dev.eoslint.analyzer.engine.entry.RelevanceFilter;
import dev.eoslint.analyzer.engine.spi.Engine;
import dev.eoslint.analyzer.engine.spi.FrameworkModel;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.source.Notice;
import dev.eoslint.analyzer.source.Progress;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class InterpreterTest {

  @TempDir private Path root;

  @Test
  void whatWasExecutedIsKnown() {
    Probe probe =
        ProbedCode.in(root)
            .with(
                """
                final class Main {
                  public static void main(String[] args) {
                    see(new Main().name());
                  }

                  String name() {
                    return "name";
                  }
                }
                """)
            .run();

    assertThat(probe.entered()).containsExactlyInAnyOrder("Main.main", "Main.name");
    assertThat(probe.exhausted()).isEmpty();
  }

  @Test
  void aFaultOfTheEngineLeavesOtherRootsAlone() {
    FrameworkModel faulty =
        new FrameworkModel() {
          @Override
          public Optional<AbstractValue> inject(
              Variable variable, TypeSymbol owner, State state, Frame frame, Engine engine) {
            return Optional.empty();
          }

          @Override
          public Optional<Frame.EnclosingScope> around(MethodSymbol method, Frame frame) {
            if (method.declaration().name().equals("first")) {
              throw new IllegalStateException("a fault");
            }
            return Optional.empty();
          }
        };
    ProbedCode.in(root)
        .with(
            """
            final class Main {
              static void first() {}

              static void second() {
                see("second");
              }
            }
            """)
        .read(project -> {
          Interpreter interpreter =
              new Interpreter(
                  project,
                  EntryPoints.of(project, new RelevanceFilter(List.of(), List.of()), file -> true)
                      .callers(),
                  List.of(),
                  faulty,
                  Progress.NONE);
          TypeSymbol main = project.type("Main").orElseThrow();
          interpreter.runRoot(main.methods("first", 0).get(0), List.of());
          interpreter.runRoot(main.methods("second", 0).get(0), List.of());

          assertThat(interpreter.enteredMethods())
              .extracting(MethodSymbol::displayName)
              .contains("Main.second");
          assertThat(interpreter.faults())
              .singleElement()
              .satisfies(fault -> {
                assertThat(fault.level()).isEqualTo(Notice.Level.INCOMPLETE);
                assertThat(fault.message())
                    .startsWith(
                        "The code that 'Main.first' leads to was not followed to its end:"
                            + " java.lang.IllegalStateException at ")
                    .endsWith(". Please report this fault of eoslint.");
              });
          return interpreter;
        });
  }

  @Test
  void aRootThatCausesTooMuchWorkGetsToItsEndWithoutLongCalls() {
    // Each call has another argument and seems to lead to a client, so that all of them run.
    String calls =
        IntStream.range(0, Budget.STEPS / 1_000)
            .mapToObj("spend(%d);"::formatted)
            .collect(Collectors.joining());
    Probe probe =
        ProbedCode.in(root)
            .with(
                """
                final class Main {
                  public static void main(String[] args) { %s see("at the end"); }
                  static void spend(int number) { if (false) see(number); %s }
                }
                """
                    .formatted(calls, "{}".repeat(1_000)))
            .with(
                """
                final class Other {
                  public static void main(String[] args) {
                    see("in time");
                  }
                }
                """)
            .run();

    assertThat(probe.values()).containsExactly("at the end", "in time");
    assertThat(probe.exhausted()).contains("Main.main");
  }

  @Test
  void aConstantOfAnInterfaceIsNoPartOfWhatImplementsIt() {
    Probe probe =
        ProbedCode.in(root)
            .with(
                """
                interface Parser {
                  Parser DEFAULT = new Parser() {
                    @Override
                    public String name() {
                      return "default";
                    }
                  };

                  String name();
                }
                """)
            .with(
                """
                final class Main {
                  public static void main(String[] args) {
                    see(Parser.DEFAULT.name());
                  }
                }
                """)
            .run();

    assertThat(probe.values()).containsExactly("default");
    assertThat(probe.exhausted()).isEmpty();
  }

  @Test
  void aFrameworkOpensScopesAroundMethods() {
    FrameworkModel framework =
        new FrameworkModel() {
          @Override
          public Optional<AbstractValue> inject(
              Variable variable, TypeSymbol owner, State state, Frame frame, Engine engine) {
            return Optional.empty();
          }

          @Override
          public Optional<Frame.EnclosingScope> around(MethodSymbol method, Frame frame) {
            return method.declaration().annotations().isEmpty()
                ? Optional.empty()
                : Optional.of(new Frame.EnclosingScope() {});
          }
        };
    Probe probe =
        ProbedCode.in(root)
            .in(framework)
            .with(
                """
                package sample;

                final class Service {
                  @Transactional
                  void run() {
                    see("inside");
                    helper();
                  }

                  private void helper() {
                    see("in helper");
                  }
                }
                """)
            .with(
                """
                package sample;

                final class Caller {
                  void call(Service service) {
                    see("before");
                    service.run();
                    see("after");
                  }
                }
                """)
            .run();

    assertThat(probe.values()).containsExactly("before", "inside", "in helper", "after");
    assertThat(probe.facts()).extracting(Probe.Sighting::scopes).containsExactly(0, 1, 1, 0);
  }
}
