package io.starling.chaos.architecture;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Who may know whom: chaos -> node -> antientropy -> storage; node -> gossip, forecast. */
class ModuleArrowsTest {
  private static final String STORAGE = "io.starling.storage..";
  private static final String ANTIENTROPY = "io.starling.antientropy..";
  private static final String GOSSIP = "io.starling.gossip..";
  private static final String FORECAST = "io.starling.forecast..";
  private static final String CLI = "io.starling.node.cli..";
  private static final String CHAOS = "io.starling.chaos..";
  private static final int MODULE_DEPTH = 3;

  static final JavaClasses PRODUCTION =
      new ClassFileImporter()
          .withImportOption(new ImportOption.DoNotIncludeTests())
          .importPackages("io.starling");

  @Test
  void storageKnowsOnlyItself() {
    assertKnowsOnly(STORAGE, STORAGE);
  }

  @Test
  void antientropyKnowsStorage() {
    assertKnowsOnly(ANTIENTROPY, ANTIENTROPY, STORAGE);
  }

  @Test
  void gossipKnowsOfStorageOnlyTheIds() {
    assertKnowsOnly(GOSSIP, GOSSIP, "io.starling.storage.id..");
  }

  @Test
  void forecastKnowsOnlyItself() {
    assertKnowsOnly(FORECAST, FORECAST);
  }

  @Test
  void aClientConnectionKnowsNoChannel() {
    noClasses()
        .that()
        .resideInAPackage("io.starling.node.client..")
        .and()
        .haveNameNotMatching(
            ".*[.](ClientPorts|ClientHandler|ConnectionInitializer|ChannelSocket|AcceptThrottle)")
        .should()
        .dependOnClassesThat(resideInAPackage("io.netty.channel.."))
        .check(PRODUCTION);
  }

  @Test
  void nothingKnowsChaos() {
    noClasses()
        .that(resideOutsideOfPackage(CHAOS))
        .should()
        .dependOnClassesThat(resideInAPackage(CHAOS))
        .check(PRODUCTION);
  }

  @Test
  void theServerDoesNotDependOnTheCommandLine() {
    noClasses()
        .that()
        .resideOutsideOfPackages(CLI, CHAOS)
        .should()
        .dependOnClassesThat(resideInAPackage(CLI))
        .check(PRODUCTION);
  }

  /** At the greatest depth every package is a slice of its own. */
  @ParameterizedTest
  @MethodSource("depths")
  void packagesAreFreeOfCycles(int depth) {
    slices().assignedFrom(new PackagePrefix(depth)).should().beFreeOfCycles().check(PRODUCTION);
  }

  static IntStream depths() {
    return IntStream.rangeClosed(
        MODULE_DEPTH,
        PRODUCTION.stream().mapToInt(type -> packagePath(type).size()).max().orElseThrow());
  }

  private static List<String> packagePath(JavaClass type) {
    return List.of(type.getPackageName().split("\\.", -1));
  }

  /** Merges packages below a depth into their ancestor. Shallower packages stay in the graph. */
  private record PackagePrefix(int depth) implements SliceAssignment {
    @Override
    public SliceIdentifier getIdentifierOf(JavaClass type) {
      List<String> path = packagePath(type);
      return SliceIdentifier.of(String.join(".", path.subList(0, Math.min(depth, path.size()))));
    }

    @Override
    public String getDescription() {
      return "packages at depth " + depth;
    }
  }

  private static void assertKnowsOnly(String module, String... known) {
    DescribedPredicate<JavaClass> unknown =
        resideInAPackage("io.starling..")
            .and(DescribedPredicate.not(resideInAnyPackage(known)))
            .as("reside in a package of ours that %s must not know", module);
    noClasses()
        .that(resideInAPackage(module))
        .should()
        .dependOnClassesThat(unknown)
        .check(PRODUCTION);
  }
}
