package io.starling.chaos.architecture;

import static io.starling.chaos.architecture.ModuleArrowsTest.PRODUCTION;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Checks the exclusions of the forbidden-apis plugin in the parent POM against the code. */
class PurityCoverageTest {
  private static final List<String> EXCLUDED_PREFIXES =
      Pattern.compile("<exclude>(io/starling/[^<]*?)\\**</exclude>")
          .matcher(SourceTree.read(Path.of("..", "pom.xml")))
          .results()
          .map(match -> match.group(1).replace('/', '.'))
          .toList();

  @Test
  void everyExclusionIsThePrefixOfAClassName() {
    assertFalse(EXCLUDED_PREFIXES.isEmpty());
    assertEquals(
        List.of(),
        EXCLUDED_PREFIXES.stream()
            .filter(
                prefix -> PRODUCTION.stream().noneMatch(type -> type.getName().startsWith(prefix)))
            .toList());
  }

  @Test
  void noServerClassThatTheSimulatorReachesIsExcluded() {
    Deque<JavaClass> pending =
        new ArrayDeque<>(PRODUCTION.getPackage("io.starling.chaos.simulation").getClasses());
    assertFalse(pending.isEmpty());
    Set<JavaClass> seen = new HashSet<>(pending);
    Set<String> unchecked = new TreeSet<>();
    while (!pending.isEmpty()) {
      JavaClass origin = pending.remove();
      for (Dependency dependency : origin.getDirectDependenciesFromSelf()) {
        JavaClass target = dependency.getTargetClass().getBaseComponentType();
        if (isExcludedServerClass(target.getName())) {
          unchecked.add(origin.getName() + " -> " + target.getName());
        } else if (PRODUCTION.contain(target.getName()) && seen.add(target)) {
          pending.add(target);
        }
      }
    }
    assertEquals(Set.of(), unchecked);
  }

  private static boolean isExcludedServerClass(String name) {
    return !name.startsWith("io.starling.chaos.")
        && EXCLUDED_PREFIXES.stream().anyMatch(name::startsWith);
  }
}
