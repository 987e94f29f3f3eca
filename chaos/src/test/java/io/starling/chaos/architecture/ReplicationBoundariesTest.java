package io.starling.chaos.architecture;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static io.starling.chaos.architecture.ModuleArrowsTest.PRODUCTION;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.tngtech.archunit.core.domain.JavaClass;
import io.starling.node.replication.Replica;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Keeps other work out of replication, and the class cycles within replication small. */
@Tag("long")
class ReplicationBoundariesTest {
  private static final String REPLICATION = Replica.class.getPackageName();

  /** A replica and the classes that change its role, or ask for it. */
  private static final Set<String> ROLE_CYCLE =
      Set.of(
          "ChainEdge",
          "CopyRepair",
          "EpochRecovery",
          "Leader",
          "Replica",
          "ReplicaLoad",
          "Succession");

  /** The state of a replica and its parts. */
  private static final Set<String> STATE_CYCLE =
      Set.of("CopyDamage", "CopyOrder", "EntryRepair", "LocalCopy", "ReplicaState", "UndoneFlush");

  @Test
  void cleanupEvictionAndObserversDoNotKnowReplication() {
    noClasses()
        .that(
            resideInAnyPackage(
                "io.starling.node.cleanup..",
                "io.starling.node.eviction..",
                "io.starling.node.observers.."))
        .should()
        .dependOnClassesThat(resideInAnyPackage(REPLICATION + "..", "io.starling.node.shard.."))
        .check(PRODUCTION);
  }

  @Test
  void onlyRoleChangesAndTheEvictionAdapterHoldAReplica() {
    Set<String> holders = new TreeSet<>();
    PRODUCTION.get(Replica.class).getFieldsWithTypeOfSelf().stream()
        .filter(field -> field.getOwner().getPackageName().equals(REPLICATION))
        .forEach(field -> holders.add(outerName(field.getOwner())));

    assertEquals(
        Set.of(
            "ChainEdge", "CopyRepair", "EpochRecovery", "EvictableReplica", "Leader", "Succession"),
        holders,
        "a part of a role should hold the ReplicaState");
  }

  @Test
  void theRolesAndTheStateFormTheOnlyCycles() {
    Map<String, Set<String>> uses = usesWithinReplication();
    Map<String, Set<String>> reachable = new TreeMap<>();
    uses.keySet().forEach(name -> reachable.put(name, reachableFrom(name, uses)));
    Set<Set<String>> cycles = new HashSet<>();
    reachable.forEach((name, others) -> {
      Set<String> cycle = new TreeSet<>(others);
      cycle.removeIf(other -> !reachable.get(other).contains(name));
      if (cycle.size() > 1) {
        cycles.add(cycle);
      }
    });

    assertEquals(Set.of(ROLE_CYCLE, STATE_CYCLE), cycles);
  }

  /** Nested classes count as their outer class. A {@code permits} clause is not a use. */
  private static Map<String, Set<String>> usesWithinReplication() {
    Map<String, Set<String>> uses = new TreeMap<>();
    for (JavaClass type : PRODUCTION.that(resideInAPackage(REPLICATION))) {
      Set<String> used = uses.computeIfAbsent(outerName(type), _ -> new TreeSet<>());
      type.getDirectDependenciesFromSelf().stream()
          .map(dependency -> dependency.getTargetClass().getBaseComponentType())
          .filter(target -> target.getPackageName().equals(REPLICATION))
          .forEach(target -> used.add(outerName(target)));
    }
    return uses;
  }

  private static Set<String> reachableFrom(String start, Map<String, Set<String>> uses) {
    Set<String> seen = new TreeSet<>(List.of(start));
    Deque<String> unvisited = new ArrayDeque<>(seen);
    while (!unvisited.isEmpty()) {
      uses.get(unvisited.pop()).stream().filter(seen::add).forEach(unvisited::push);
    }
    return seen;
  }

  private static String outerName(JavaClass type) {
    return type.getEnclosingClass()
        .map(ReplicationBoundariesTest::outerName)
        .orElse(type.getSimpleName());
  }
}
