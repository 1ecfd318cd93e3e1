package dev.eoslint.analyzer.engine.entry;

import dev.eoslint.analyzer.engine.entry.Mentions.Callee;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.source.SourceFile;
import dev.eoslint.analyzer.source.SourceTree;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The methods and fields that may reach a Kafka client: those that mention one and, transitively,
 * those that use such a member. It is a backward search of an approximate call graph, used to
 * choose entry points and to decide which calls are never pruned.
 *
 * <p>Only names and declared types are looked at. If a caller is missed, its callee still runs as
 * an entry point, and only what that caller itself does or passes is lost.
 */
public final class ClientCallers {

  private final RelevanceFilter words;
  private final Map<Callee, List<Member>> users = new HashMap<>();
  private final Map<TypeSymbol, Set<TypeSymbol>> relatives = new HashMap<>();
  private final Set<Member> leading = new HashSet<>();
  private final Map<TypeSymbol, Set<String>> owners = new HashMap<>();
  private final Deque<Member> open = new ArrayDeque<>();

  /** The field and all methods of one name. */
  private record Member(TypeSymbol owner, String name) {}

  ClientCallers(RelevanceFilter words) {
    this.words = words;
  }

  /**
   * Extends the search to the members of {@code types}, which may use those found before.
   *
   * @param seeds the words that make one of these members lead by itself
   */
  void include(List<TypeSymbol> types, RelevanceFilter seeds) {
    types.forEach(this::addRelatives);
    open.addAll(leading);
    types.forEach(type -> addMembers(type, seeds));
    while (!open.isEmpty()) {
      passOn(open.remove());
    }
  }

  /**
   * Returns the names under which other code uses the members of {@code type} that lead to a
   * client.
   */
  Set<String> namesIn(TypeSymbol type) {
    return owners.getOrDefault(type, Set.of());
  }

  public boolean contains(MethodSymbol method) {
    return leading.contains(new Member(method.owner(), method.declaration().name()));
  }

  public boolean containsMemberOf(TypeSymbol type) {
    return !Collections.disjoint(owners.keySet(), type.lineage());
  }

  /** Returns the classes below {@code type} whose {@code method} leads to a client, by name. */
  public List<TypeSymbol> implementing(TypeSymbol type, String method) {
    return relativesOf(type).stream()
        .filter(each -> each.lineage().contains(type))
        .filter(each -> each.lineage().stream().anyMatch(owner -> namesIn(owner).contains(method)))
        .sorted(Comparator.comparing(TypeSymbol::qualifiedName))
        .toList();
  }

  public boolean isClient(JavaType type) {
    return words.name(type);
  }

  /** A method is called by the names of the types above and below its own. */
  private void addRelatives(TypeSymbol type) {
    for (TypeSymbol above : type.lineage()) {
      relativesOf(type).add(above);
      relativesOf(above).add(type);
    }
  }

  private Set<TypeSymbol> relativesOf(TypeSymbol type) {
    return relatives.computeIfAbsent(type, first -> new HashSet<>());
  }

  private void addMembers(TypeSymbol type, RelevanceFilter seeds) {
    boolean isClient = seeds.describe(type);
    add(new Member(type, Method.CONSTRUCTOR), Mentions.inInitialisers(type), seeds);
    for (Variable field : type.declaration().fields()) {
      Mentions mentions = Mentions.in(field, type);
      add(new Member(type, field.name()), mentions, seeds);
      if (field.initialiser().isPresent()) {
        add(new Member(type, Method.CONSTRUCTOR), mentions, seeds);
      }
    }
    for (Method method : type.declaration().methods()) {
      Member member = new Member(type, method.name());
      add(member, Mentions.in(new MethodSymbol(type, method)), seeds);
      if (method.isConstructor()) {
        Mentions.inAssignedFunctions(new MethodSymbol(type, method))
            .forEach((field, mentions) -> add(new Member(type, field), mentions, seeds));
      }
      if (isClient) {
        lead(member);
      }
    }
  }

  private void add(Member member, Mentions mentions, RelevanceFilter seeds) {
    if (seeds.areAmong(mentions.words(), member.owner())) {

      lead(member);
    } else {
      mentions
          .callees()
          .forEach(callee -> users.computeIfAbsent(callee, first -> new ArrayList<>()).add(member));
    }
  }

  /** Where no declaration tells the type of a receiver, it is taken for one that the file names. */
  private void passOn(Member member) {

    Set<TypeSymbol> types = relativesOf(member.owner());
    types.forEach(type -> usersOf(type.qualifiedName(), member).forEach(this::lead));
    SourceTree sources = member.owner().project().sources();
    Predicate<SourceFile> namesOne =
        sources.perhapsContaining(types.stream().map(TypeSymbol::displayName).toList());
    for (Member user : usersOf(Mentions.ANY_TYPE, member)) {
      if (user.owner().source().filter(namesOne).isPresent()) {
        lead(user);
      }
    }
  }

  private List<Member> usersOf(String type, Member member) {
    return users.getOrDefault(new Callee(type, member.name()), List.of());
  }

  private void lead(Member member) {
    if (leading.add(member)) {
      open.add(member);
      owners
          .computeIfAbsent(member.owner(), first -> new HashSet<>())
          .add(
              member.name().equals(Method.CONSTRUCTOR)
                  ? member.owner().declaration().name()
                  : member.name());
    }
  }
}
