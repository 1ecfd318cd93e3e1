package dev.eoslint.analyzer.symbols;

import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.ir.TreeParts;
import dev.eoslint.analyzer.ir.TypeDeclaration;
import dev.eoslint.analyzer.model.Site;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;

/**
 * Finds the member and the class that code stands in, and binds the locals of that member on first
 * use.
 */
final class Scopes {
  private final IdentityHashMap<Object, LocalBindings> byMember = new IdentityHashMap<>();

  Optional<LocalSymbol> symbolOf(Expression.Name name, TypeSymbol in) {
    // Some readers follow a class into the methods that it inherits.
    TypeSymbol holder =
        in.declaration().site().contains(name.site())
            ? in
            : in.lineage().stream()
                .filter(type -> type.declaration().site().contains(name.site()))
                .findFirst()
                .orElse(in);
    return around(name.site(), holder).stream()
        .filter(member -> member.has(name))
        .findFirst()
        .flatMap(member -> member.symbolOf(name));
  }

  List<LocalSymbol> localsOf(MethodSymbol method) {
    Site site = method.declaration().site();
    return around(site, method.owner()).stream()
        .flatMap(member -> member.all().stream())
        .filter(local -> site.contains(local.declaration().site()))
        .toList();
  }

  /**
   * Returns the innermost class that holds a site: {@code in}, or one that is declared inside it.
   */
  TypeSymbol classAround(Site site, TypeSymbol in) {
    for (LocalBindings member : around(site, in)) {
      Optional<TypeSymbol> local = member.classAround(site);
      if (local.isPresent()) {
        return local.get();
      }
    }
    return memberTypeAround(site, in);
  }

  /** Returns the members that hold a site. Those that Lombok generates can share one. */
  private List<LocalBindings> around(Site site, TypeSymbol in) {
    TypeSymbol type = memberTypeAround(site, outsideOfMethods(in));
    TypeDeclaration declared = type.declaration();
    List<LocalBindings> found = new ArrayList<>();
    for (Method method : declared.methods()) {
      if (method.site().contains(site)) {
        found.add(byMember.computeIfAbsent(method, first -> LocalBindings.of(method, type)));
      }
    }
    if (found.isEmpty()) {
      declared.initialisers().stream()
          .map(TypeDeclaration.Initialiser::body)
          .filter(block -> block.site().contains(site))
          .forEach(block ->
              found.add(byMember.computeIfAbsent(block, first -> LocalBindings.of(block, type))));
      declared
          .initialValues()
          .flatMap(value -> TreeParts.of(value).stream())
          .filter(value -> value.site().contains(site))
          .forEach(value ->
              found.add(byMember.computeIfAbsent(value, first -> LocalBindings.of(value, type))));
    }
    return found;
  }

  /**
   * Returns the innermost of a type and its enclosing types that no method or initializer declares.
   */
  private static TypeSymbol outsideOfMethods(TypeSymbol type) {
    TypeSymbol outer = type.outer().orElse(null);
    if (outer == null) {
      return type;
    }
    TypeSymbol root = outsideOfMethods(outer);
    return root.equals(outer) && !type.isLocal() ? type : root;
  }

  /**
   * Descends into the member types that are written in the source. A generated one has only the
   * site of its annotation.
   */
  private static TypeSymbol memberTypeAround(Site site, TypeSymbol type) {
    for (TypeDeclaration member : type.declaration().memberTypes()) {
      if (member.site().contains(site) && !member.site().equals(member.nameSite())) {
        return memberTypeAround(site, type.inner(member));
      }
    }
    return type;
  }
}
