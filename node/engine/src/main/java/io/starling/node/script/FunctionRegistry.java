package io.starling.node.script;

import io.starling.node.catalog.Catalog;
import io.starling.node.catalog.CatalogChange;
import io.starling.node.catalog.CatalogSnapshot;
import io.starling.node.catalog.Section;
import io.starling.node.command.argument.RefusedException;
import io.starling.node.command.engine.FunctionInfo;
import io.starling.node.command.reply.Reply;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The function libraries of the cluster. Any thread. */
public final class FunctionRegistry {
  /** What becomes of the existing libraries when others are added. */
  public enum Policy {
    APPEND,
    REPLACE,
    FLUSH
  }

  /** A function and the library that registers it. */
  record Located(FunctionInfo function, FunctionLibrary library) {}

  private record Index(
      SortedMap<String, byte[]> stored,
      List<FunctionLibrary> libraries,
      Map<String, Located> functions) {
    /** If two nodes added the same function at once, the library whose name sorts first has it. */
    static Index of(SortedMap<String, byte[]> stored) {
      List<FunctionLibrary> libraries =
          stored.entrySet().stream()
              .map(entry -> FunctionLibrary.decode(entry.getKey(), entry.getValue()))
              .toList();
      Map<String, Located> functions = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
      for (FunctionLibrary library : libraries) {
        library
            .functions()
            .forEach(
                function -> functions.putIfAbsent(function.name(), new Located(function, library)));
      }
      return new Index(stored, libraries, functions);
    }
  }

  private static final int FUNCTIONS_MAX = 16_384;

  private final Catalog catalog;
  private volatile Index index = Index.of(Collections.emptySortedMap());

  FunctionRegistry(Catalog catalog) {
    this.catalog = catalog;
    catalog.watch(snapshot -> index = indexOf(snapshot));
  }

  public List<FunctionLibrary> libraries() {
    return index.libraries();
  }

  public int functionCount() {
    return index.functions().size();
  }

  @Nullable Located find(String name) {
    return index.functions().get(name);
  }

  /**
   * Adds all libraries or none.
   *
   * @param exists makes the error for the name of a library that may not be replaced
   */
  public CompletableFuture<Reply> add(
      List<FunctionLibrary> added, Policy policy, UnaryOperator<String> exists) {
    return catalog.update(snapshot -> {
      List<CatalogChange> changes = new ArrayList<>();
      Map<String, FunctionLibrary> after = new TreeMap<>();
      if (policy == Policy.FLUSH) {
        changes.add(new CatalogChange.Clear(Section.FUNCTIONS));
      } else {
        indexOf(snapshot).libraries().forEach(library -> after.put(library.name(), library));
      }
      for (FunctionLibrary library : added) {
        if (after.put(library.name(), library) != null && policy != Policy.REPLACE) {
          throw new RefusedException(exists.apply(library.name()));
        }
        changes.add(new CatalogChange.Put(Section.FUNCTIONS, library.name(), library.encode()));
      }
      checkFunctions(after.values(), added);
      return changes;
    });
  }

  public CompletableFuture<Reply> delete(String library) {
    return catalog.update(snapshot -> {
      if (snapshot.get(Section.FUNCTIONS, library) == null) {
        throw new RefusedException("Library not found");
      }
      return List.of(new CatalogChange.Delete(Section.FUNCTIONS, library));
    });
  }

  public CompletableFuture<Reply> flush() {
    return catalog.clear(Section.FUNCTIONS);
  }

  private static void checkFunctions(Collection<FunctionLibrary> all, List<FunctionLibrary> added) {
    if (names(all).count() > FUNCTIONS_MAX) {
      throw new RefusedException("all libraries together may have " + FUNCTIONS_MAX + " functions");
    }
    Map<String, Integer> uses = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    names(all).forEach(name -> uses.merge(name, 1, Integer::sum));
    Optional<String> taken =
        names(added).filter(name -> uses.getOrDefault(name, 0) > 1).findFirst();
    if (taken.isPresent()) {
      throw new RefusedException("Function " + taken.get() + " already exists");
    }
  }

  private static Stream<String> names(Collection<FunctionLibrary> libraries) {
    return libraries.stream()
        .flatMap(library -> library.functions().stream())
        .map(FunctionInfo::name);
  }

  private Index indexOf(CatalogSnapshot snapshot) {
    Index known = index;
    SortedMap<String, byte[]> stored = snapshot.section(Section.FUNCTIONS);
    return stored.equals(known.stored()) ? known : Index.of(stored);
  }
}
