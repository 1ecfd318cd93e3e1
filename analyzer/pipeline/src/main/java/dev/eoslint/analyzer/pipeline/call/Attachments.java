package dev.eoslint.analyzer.pipeline.call;

import dev.eoslint.analyzer.dialect.aop.Aspects;
import dev.eoslint.analyzer.dialect.aop.Aspects.Aspect;
import dev.eoslint.analyzer.dialect.aop.AssumedAdvice;
import dev.eoslint.analyzer.dialect.aop.Callee;
import dev.eoslint.analyzer.dialect.aop.Callee.Mark;
import dev.eoslint.analyzer.dialect.aop.ClientHandlers;
import dev.eoslint.analyzer.dialect.aop.ContainerInterceptors;
import dev.eoslint.analyzer.dialect.aop.Weaver;
import dev.eoslint.analyzer.dialect.effect.call.IdleCode;
import dev.eoslint.analyzer.dialect.effect.catalogue.Catalogue;
import dev.eoslint.analyzer.dialect.effect.catalogue.HarmlessLibraries;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.query.CallStack;
import dev.eoslint.analyzer.engine.spi.CallObserver;
import dev.eoslint.analyzer.engine.spi.FrameworkModel;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.facts.Event;
import dev.eoslint.analyzer.facts.FactCollector;
import dev.eoslint.analyzer.ir.JavaFile;
import dev.eoslint.analyzer.ir.Method;
import dev.eoslint.analyzer.knowledge.names.Guess;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.Deferred;
import dev.eoslint.analyzer.symbols.JavaProject;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds code that may run around a call without the analysis following it: an unknown annotation,
 * an aspect, an interceptor, a client's error handler, or a function that a library gets. Unless it
 * is known to be harmless, it is recorded as an event, so that the pipeline's verdict can name it
 * as a gap or an assumption.
 */
public final class Attachments implements CallObserver, FrameworkModel {

  private static final Set<String> CACHING = Set.of("Cacheable", "Caching", "CacheResult");

  /** These make a project's annotation the binding of an interceptor, which is judged itself. */
  private static final Set<String> BINDING = Set.of("InterceptorBinding", "Nonbinding");

  private final FactCollector facts;
  private final HarmlessLibraries known;
  private final HandedCode functions;
  private final Deferred<List<Aspect>> aspects;
  private final Deferred<List<AssumedAdvice.Assumption>> assumed;
  private final Deferred<List<Site>> interceptors;
  private final Map<MethodSymbol, List<Event.Attached>> ofMethods = new HashMap<>();
  private final Map<Signature, List<Event.Attached>> ofCalls = new HashMap<>();

  private final Map<MethodSymbol, Optional<MethodSymbol>> proxies = new HashMap<>();

  private record Signature(JavaType type, String name, int arguments) {}

  public Attachments(
      JavaProject project,
      FactCollector facts,
      HarmlessLibraries annotations,
      HarmlessLibraries libraries,
      Catalogue catalogue) {
    this.facts = facts;
    this.known = annotations;
    this.functions = new HandedCode(new IdleCode(libraries));
    this.assumed = new Deferred<>(() -> new AssumedAdvice(project, new IdleCode(libraries)).find());
    this.interceptors =
        new Deferred<>(() ->
            new ContainerInterceptors(project, new IdleCode(libraries).allowingReads(catalogue))
                .find());
    this.aspects =
        new Deferred<>(() ->
            Stream.concat(
                    new Aspects(project, new IdleCode(libraries), catalogue).find().stream(),
                    new ClientHandlers(project).find().stream())
                .toList());
  }

  @Override
  public Optional<MethodSymbol> proxyOf(MethodSymbol method, Site call, Frame frame) {
    if (frame.isStartup()
        || aspects.get().isEmpty()
        || !canBeAdvised(method)
        || frame.method().filter(Weaver::hasWritten).isPresent()) {
      return Optional.empty();
    }
    return proxies
        .computeIfAbsent(method, this::weave)
        .filter(proxy -> !bypassesProxy(method, frame.calling(method, frame.self(), call)));
  }

  /** The order of several aspects is not worked out, so each of them leaves a gap. */
  private Optional<MethodSymbol> weave(MethodSymbol method) {
    Callee callee = Callee.of(method);
    List<Aspect> applying = applyingTo(callee).toList();
    return applying.size() == 1
        ? applying
            .get(0)
            .around()
            .apply(callee)
            .flatMap(advice -> new Weaver(advice, method).proxy())
        : Optional.empty();
  }

  private Stream<Aspect> applyingTo(Callee callee) {
    return aspects.get().stream().filter(aspect -> aspect.mayApply().test(callee));
  }

  @Override
  public void enters(MethodSymbol method, Frame frame) {
    if (!frame.isStartup() && canBeAdvised(method)) {
      List<Event.Attached> attached = ofMethods.computeIfAbsent(method, it -> to(Callee.of(it)));
      if (!attached.isEmpty() && !bypassesProxy(method, frame)) {
        List<MethodSymbol> entered = frame.entered();
        boolean woven = entered.size() > 1 && Weaver.hasWritten(entered.get(entered.size() - 2));
        add(
            woven ? besideAspects(Callee.of(method)).toList() : attached,
            method.declaration().site(),
            frame);
      }
    }
  }

  private static boolean canBeAdvised(MethodSymbol method) {
    Method declared = method.declaration();
    return !declared.isConstructor()
        && !declared.isGenerated()
        && !declared.isStatic()
        && !declared.modifiers().contains("private")
        && !Weaver.hasWritten(method)
        && method.owner().declaration().annotation("Aspect").isEmpty();
  }

  /** Only Spring's proxies miss a call on {@code this}, and only if nothing is woven. */
  private static boolean bypassesProxy(MethodSymbol method, Frame frame) {
    JavaProject project = method.owner().project();
    return CallStack.isSelfInvocation(frame)
        && project.usesPackage("org.springframework")
        && project.filesContaining("ASPECTJ").isEmpty();
  }

  @Override
  public void observe(Invocation call) {
    if (!call.frame().isStartup() && facts.trace().mayConsume(call.frame())) {
      add(functions.givenTo(call), call.site(), call.frame());
    }
    if (!call.frame().isStartup() && call.receiver().isPresent() && call.type().isPresent()) {
      add(
          ofCalls.computeIfAbsent(
              new Signature(call.type().get(), call.method(), call.arguments().size()),
              it -> to(Callee.of(it.type(), it.name(), it.arguments()))),
          call.site(),
          call.frame());
    }
  }

  private void add(List<Event.Attached> attached, Site code, Frame frame) {
    attached.forEach(each -> facts.trace().add(each, code, frame));
  }

  private List<Event.Attached> to(Callee callee) {
    return Stream.concat(besideAspects(callee), applyingTo(callee).map(Attachments::of)).toList();
  }

  private Stream<Event.Attached> besideAspects(Callee callee) {
    return Stream.concat(
        Stream.concat(annotationsOf(callee), interceptorsOf(callee)),
        assumed.get().stream()
            .filter(advice -> advice.mayApply().test(callee))
            .map(advice ->
                new Event.Attached(advice.site(), advice.text(), "", Event.Matters.NEVER)));
  }

  private Stream<Event.Attached> interceptorsOf(Callee callee) {
    if (!ContainerInterceptors.mayApplyTo(callee)) {
      return Stream.empty();
    }
    return interceptors.get().stream()
        .map(code ->
            new Event.Attached(
                code,
                "The container may run this interceptor, which can have side effects of its own.",
                "Move its writes and requests into the listener.",
                Event.Matters.ALWAYS,
                Optional.of("This interceptor of a listener container")));
  }

  private Stream<Event.Attached> annotationsOf(Callee callee) {
    return callee.marks().flatMap(mark -> unknown(mark, new HashSet<>())).map(Attachments::of);
  }

  private static Event.Attached of(Aspect aspect) {
    return new Event.Attached(
        aspect.site(),
        "Calls of this pipeline may pass through '%s', which can have side effects of its own, skip a call or hide its failure."
            .formatted(aspect.name()),
        "Review that it only observes, and passes every failure on.",
        Event.Matters.ALWAYS,
        Optional.of("The aspect '%s'".formatted(aspect.name())).filter(any -> aspect.works()));
  }

  private static Event.Attached of(Mark mark) {
    String name = mark.annotation().simpleName();
    boolean caches = CACHING.contains(name);
    return new Event.Attached(
        mark.annotation().site(),
        (caches
                ? "@%s can answer from its cache, so the body of this method may not run."
                : "It is not known what @%s does around a call.")
            .formatted(name),
        caches
            ? "Check that a cached answer skips no write, send or duplicate check."
            : "Review that it does not skip or repeat the call, or hide its failure.",
        caches ? Event.Matters.AROUND_WORK : Event.Matters.ALWAYS,
        Optional.of("The code of @" + name).filter(any -> !caches && !mark.in().isInterface()),
        Optional.of(name));
  }

  /** An annotation of the project does what its own annotations do. */
  private Stream<Mark> unknown(Mark mark, Set<TypeSymbol> seen) {
    Optional<JavaType> type = mark.in().resolveName(mark.annotation().name());
    if (BINDING.contains(mark.annotation().simpleName())
        || Guess.DOCUMENTING_ANNOTATION.matches(mark.annotation().simpleName())
        || namesOf(mark, type).anyMatch(known::contains)) {
      return Stream.empty();
    }
    Optional<TypeSymbol> own =
        type.flatMap(JavaType::symbol)
            .filter(symbol -> Site.libraryOf(symbol.file().path()).isEmpty());
    return own.isEmpty()
        ? Stream.of(mark)
        : own.filter(seen::add).stream().flatMap(Mark::on).flatMap(meta -> unknown(meta, seen));
  }

  /** Returns what the name can mean, which on-demand imports leave open. */
  private static Stream<String> namesOf(Mark mark, Optional<JavaType> type) {
    String written = mark.annotation().name();
    if (LibraryName.JAVA_LANG_ANNOTATION.matches(written)) {
      return Stream.of("java.lang." + written);
    } else if (type.filter(it -> it.name().contains(".")).isPresent()) {
      return Stream.of(type.get().name());
    }
    List<String> candidates =
        mark.in().file().imports().stream()
            .filter(JavaFile.Import::onDemand)
            .map(each -> each.name() + "." + written)
            .filter(name -> !name.startsWith("java.") || name.startsWith("java.lang.annotation."))
            .toList();
    return CACHING.contains(written)
        ? Stream.empty()
        : Stream.concat(
            Stream.of(written), candidates.isEmpty() ? inherited(mark) : candidates.stream());
  }

  /** A type inherits the member annotations of a library's supertype, which need no import. */
  private static Stream<String> inherited(Mark mark) {
    return CallDefaults.libraryParentsOf(mark.in()).stream()
        .map(JavaType::name)
        .filter(parent -> !parent.startsWith("java."))
        .map(parent -> parent + "." + mark.annotation().name());
  }
}
