package dev.eoslint.maven;

import static org.assertj.core.api.Assertions.assertThat;

import dev.eoslint.maven.BuildModule.Role;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ReactorTest {

  private static final Path ROOT = Path.of("/home/dev/shop").toAbsolutePath();

  private static final BuildModule PARENT = module("parent", "", Role.REPORTS);
  private static final BuildModule ORDERS = module("orders", "orders", Role.REPORTS);

  @Test
  void innermostModuleReports() {
    Reactor reactor = TestBuilds.reactor(List.of(PARENT, ORDERS));

    assertThat(reactor.reporterOf(ROOT.resolve("orders/src/main/java/Relay.java")))
        .contains(ORDERS);
    assertThat(reactor.reporterOf(ROOT.resolve("deploy/relay.yml"))).contains(PARENT);
  }

  @Test
  void folderNamesAreComparedAsAWhole() {
    Reactor reactor = TestBuilds.reactor(List.of(PARENT, ORDERS));

    assertThat(reactor.reporterOf(ROOT.resolve("orders-archive/Relay.java"))).contains(PARENT);
  }

  @Test
  void firstReporterSpeaksForModulesThatDoNotKnowTheGoal() {
    BuildModule library = module("library", "library", Role.LEAVES_TO_OTHERS);
    BuildModule billing = module("billing", "billing", Role.REPORTS);
    Reactor reactor = TestBuilds.reactor(List.of(library, ORDERS, billing));

    assertThat(reactor.reporterOf(ROOT.resolve("library/Relay.java"))).contains(ORDERS);
    assertThat(reactor.firstReporter()).contains(ORDERS);
  }

  @Test
  void nobodySpeaksForASilentModule() {
    BuildModule skipped = module("skipped", "skipped", Role.KEEPS_SILENT);
    Reactor reactor = TestBuilds.reactor(List.of(PARENT, skipped));

    assertThat(reactor.reporterOf(ROOT.resolve("skipped/Relay.java"))).isEmpty();
  }

  @Test
  void filesOutsideOfAllModulesAreNotReported() {
    Reactor reactor = TestBuilds.reactor(List.of(PARENT, ORDERS));

    assertThat(reactor.reporterOf(ROOT.resolveSibling("bank").resolve("Relay.java"))).isEmpty();
  }

  @Test
  void ofTwoModulesInOneFolderTheOneThatReportsSpeaks() {
    BuildModule other = module("other-pom", "orders", Role.KEEPS_SILENT);

    assertThat(
            TestBuilds.reactor(List.of(other, ORDERS))
                .reporterOf(ROOT.resolve("orders/Relay.java")))
        .contains(ORDERS);
  }

  @Test
  void applicationFailsOnAManifestWhereverItLies() {
    Reactor reactor = TestBuilds.reactor(List.of(ofKind("", BuildModule.Kind.AGGREGATOR), ORDERS));

    assertThat(harmingOrders(reactor, "deploy/orders.yml")).containsExactly(ORDERS);
    assertThat(harmingOrders(reactor, "../deploy/orders.yml")).containsExactly(ORDERS);
  }

  @Test
  void libraryFailsBeforeTheApplicationThatItHarms() {
    BuildModule library = ofKind("library", BuildModule.Kind.PREREQUISITE);

    assertThat(harmingOrders(TestBuilds.reactor(List.of(library, ORDERS)), "library/Client.java"))
        .containsExactly(library, ORDERS);
  }

  @Test
  void libraryWithoutTheGoalLeavesItsFindingToTheHarmedApplication() {
    BuildModule library = module("library", "library", Role.LEAVES_TO_OTHERS);

    assertThat(
            harmingOrders(
                TestBuilds.reactor(List.of(PARENT, library, ORDERS)), "library/Client.java"))
        .containsExactly(ORDERS);
  }

  @Test
  void withoutTheApplicationOnlyARequestedLibraryFails() {
    BuildModule unbuilt = module("orders", "orders", Role.KEEPS_SILENT);
    BuildModule requested = ofKind("library", BuildModule.Kind.REQUESTED);
    BuildModule needed = ofKind("library", BuildModule.Kind.PREREQUISITE);

    assertThat(
            harmingOrders(TestBuilds.reactor(List.of(requested, unbuilt)), "library/Client.java"))
        .containsExactly(requested);
    assertThat(harmingOrders(TestBuilds.reactor(List.of(needed, unbuilt)), "library/Client.java"))
        .isEmpty();
  }

  @Test
  void unharmedApplicationDoesNotFailForALibraryWithoutTheGoal() {
    Reactor reactor =
        TestBuilds.reactor(
            List.of(
                module("library", "library", Role.LEAVES_TO_OTHERS),
                module("billing", "billing", Role.REPORTS),
                module("orders", "orders", Role.KEEPS_SILENT)));

    assertThat(harmingOrders(reactor, "library/Client.java")).isEmpty();
  }

  @Test
  void libraryDoesNotFailForKotlinThatIsNotCompiledYet() {
    BuildModule kotlin =
        new BuildModule("orders", ORDERS.folder(), Role.REPORTS, BuildModule.Kind.REQUESTED, true);
    Reactor reactor =
        TestBuilds.reactor(List.of(ofKind("library", BuildModule.Kind.REQUESTED), kotlin));

    assertThat(harmingOrders(reactor, "library/Client.java")).containsExactly(kotlin);
  }

  private static List<BuildModule> harmingOrders(Reactor reactor, String file) {
    return reactor.reportersOf(ROOT.resolve(file).normalize(), List.of(ORDERS.folder()));
  }

  private static BuildModule ofKind(String folder, BuildModule.Kind kind) {
    return new BuildModule(folder, ROOT.resolve(folder), Role.REPORTS, kind, false);
  }

  private static BuildModule module(String id, String folder, Role role) {
    return TestBuilds.module(id, ROOT.resolve(folder).normalize(), role);
  }
}
