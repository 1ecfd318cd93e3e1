package dev.eoslint.analyzer.engine.interpreter;

import dev.eoslint.analyzer.engine.dispatch.CallTargets;
import dev.eoslint.analyzer.engine.dispatch.EvaluatedCall;
import dev.eoslint.analyzer.engine.domain.AbstractValue;
import dev.eoslint.analyzer.engine.domain.Frame;
import dev.eoslint.analyzer.engine.domain.Scalars;
import dev.eoslint.analyzer.engine.entry.ClientCallers;
import dev.eoslint.analyzer.engine.exception.Exits;
import dev.eoslint.analyzer.engine.query.FieldChanges;
import dev.eoslint.analyzer.engine.query.FieldWrites;
import dev.eoslint.analyzer.engine.query.Thresholds;
import dev.eoslint.analyzer.engine.record.Recorder;
import dev.eoslint.analyzer.engine.record.Recording;
import dev.eoslint.analyzer.engine.spi.AnnotationRole;
import dev.eoslint.analyzer.engine.spi.CompositeSemantics;
import dev.eoslint.analyzer.engine.spi.Engine;
import dev.eoslint.analyzer.engine.spi.FrameworkModel;
import dev.eoslint.analyzer.engine.spi.LibrarySemantics;
import dev.eoslint.analyzer.engine.spi.SkipPolicy;
import dev.eoslint.analyzer.engine.spi.StatementScope;
import dev.eoslint.analyzer.engine.spi.UnfollowedCall;
import dev.eoslint.analyzer.engine.state.Sequences;
import dev.eoslint.analyzer.engine.state.State;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.TypeName;
import dev.eoslint.analyzer.ir.Variable;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.source.Notice;
import dev.eoslint.analyzer.source.Progress;
import dev.eoslint.analyzer.symbols.JavaProject;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * The abstract interpreter's main class: it executes an entry point (also called a root) on
 * abstract states, and wires together the classes of this package. It reports nothing itself. The
 * library models ({@link LibrarySemantics}) learn what happens by being asked for the results of
 * library calls.
 *
 * <p>Not safe for use from several threads; it needs a deep stack for deeply nested code.
 */
public final class Interpreter {

  private static final int THOROUGH_STEPS = 20_000;

  private static final int STEPS_PER_CHECKPOINT = 256;

  private final JavaProject project;
  private final EntryPointRunner roots;
  private final CompositeSemantics semantics;
  private final FrameworkModel framework;
  private final Budget budget = new Budget();
  private final Progress progress;
  private final Recorder recorder = new Recorder();
  private final Statements statements = new Statements(this);
  private final Switches switches = new Switches(this);

  private final TryStatements tries;
  private final Relevance relevance;
  private final CallPruning pruning;
  private final RepeatedCalls repeatedCalls;
  private final ExactRuns exactRuns;
  private final Expressions expressions = new Expressions(this);
  private final Names names = new Names(this);
  private final Calls calls = new Calls(this);
  private final CallTargets callTargets;
  private final Dispatch dispatch = new Dispatch(this);
  private final TargetChoices choices = new TargetChoices(this);
  private final LibraryCalls libraryCalls = new LibraryCalls(this);

  private final MethodRuns methodRuns;
  private final Branching branching = new Branching(this, /* ofLoop= */ false);
  private final Closures closures = new Closures(this);
  private final ExceptionTypes exceptionTypes = new ExceptionTypes(this);
  private final ClassReflection typeQuestions = new ClassReflection(this);
  private final Construction construction = new Construction(this);

  private final MutableFields laterChanges;
  private final SymbolicInputs symbolicInputs;
  private final ConstructedBeans beans = new ConstructedBeans(this);
  private final CallSummaries summaries;
  private final LoopRounds rounds = new LoopRounds();
  private final EnumConstants enumConstants = new EnumConstants(this);
  private final EnclosingInstances enclosingInstances = new EnclosingInstances(this);
  private final ExternalObjects obtainedObjects;
  private final Fields fields;
  private final FlowTracking flowTracking;
  private final ReturnValueTracking followedResults = new ReturnValueTracking();
  private final StaticFields staticFields = new StaticFields(this);
  private final Assignments assignments = new Assignments(this);
  private final Map<Site, StatementScope> statementScopes = new HashMap<>();
  private final Thresholds thresholds = new Thresholds();

  /**
   * Creates an interpreter.
   *
   * @param project the code to execute
   * @param callers the methods that are never pruned
   * @param semantics what libraries do, in the order in which they are asked
   * @param framework what frameworks do around the code
   * @param progress can cancel the run between steps
   */
  public Interpreter(
      JavaProject project,
      ClientCallers callers,
      List<LibrarySemantics> semantics,
      FrameworkModel framework,
      Progress progress) {
    this.project = project;
    this.progress = progress;
    this.roots = new EntryPointRunner(this, progress);
    this.relevance = new Relevance(callers, semantics);
    this.pruning = new CallPruning(budget, relevance);
    this.repeatedCalls = new RepeatedCalls(budget, relevance);
    this.exactRuns = new ExactRuns(budget, relevance, roots);
    this.summaries = new CallSummaries(this, new HeavyCalls(budget, relevance));
    this.semantics = new CompositeSemantics(semantics);
    this.framework = framework;
    FieldChanges fieldChanges = new FieldChanges(framework.annotations(AnnotationRole.INITIALISER));
    this.methodRuns = new MethodRuns(this, new CallHavoc(fieldChanges));
    this.symbolicInputs = new SymbolicInputs(this, fieldChanges, beans);
    this.tries = new TryStatements(this, semantics);
    this.laterChanges =
        new MutableFields(fieldChanges, new FieldWrites(fieldChanges), relevance, semantics);
    this.callTargets = new CallTargets(project, semantics, framework);
    this.obtainedObjects = new ExternalObjects(semantics);
    this.flowTracking = new FlowTracking(this, semantics);
    this.fields = new Fields(symbolicInputs, obtainedObjects, flowTracking, laterChanges);
  }

  /**
   * Executes {@code method} as something unseen would call it.
   *
   * @param scopes the scopes that a framework holds open around it
   */
  public void runRoot(MethodSymbol method, List<Frame.EnclosingScope> scopes) {
    runRoot(method.owner(), method, scopes);
  }

  /** Executes {@code method} on the object of {@code bean}, a class that may inherit it. */
  public void runRoot(TypeSymbol bean, MethodSymbol method, List<Frame.EnclosingScope> scopes) {
    roots.run(bean, method, scopes);
  }

  /** Runs a root that reports call {@code place}, with a fresh budget. */
  public void runGuarded(MethodSymbol place, Runnable execution) {
    roots.runGuarded(place, execution);
  }

  /** Returns the conditions met so far that ask whether a number has reached another one. */
  Thresholds thresholds() {
    return thresholds;
  }

  /**
   * Executes those of {@code methods} that have not run yet, callers before callees. So a method
   * runs in the context of its callers where there are any, and on its own only otherwise.
   *
   * @param beforeEach told that an execution starts
   */
  public void runRemaining(List<MethodSymbol> methods, Runnable beforeEach) {
    roots.runRemaining(methods.stream().filter(this::mayRun).toList(), beforeEach);
  }

  /**
   * Creates the clients in the static fields of {@code type} that no method has read. Their users
   * are out of view, but their settings are not.
   *
   * @param beforeEach told that an execution starts
   */
  public void createUnreadClients(TypeSymbol type, Runnable beforeEach) {
    for (TypeSymbol.FieldSymbol field : staticFields().unreadClients(type)) {
      beforeEach.run();
      roots.readFromOutside(field);
    }
  }

  /** Returns false if a framework knows that nothing calls {@code method}. */
  public boolean mayRun(MethodSymbol method) {
    return !framework().neverRuns(method);
  }

  /** Logs what happens from now on in the recording that {@code current} returns at the time. */
  public void recordInto(Supplier<Recording> current) {
    recorder.into(current);
  }

  /** Runs the statements at these sites in further scopes from now on. */
  public void enclose(Map<Site, StatementScope> scopes) {
    statementScopes.putAll(scopes);
  }

  /** Returns the context in which {@code statement} runs. */
  ExecutionContext around(Statement statement, ExecutionContext at) {
    StatementScope scope = statementScopes.isEmpty() ? null : statementScopes.get(statement.site());
    return scope == null
        ? at
        : scope
            .around(at.state(), at.frame())
            .map(opened -> at.with(at.frame().inScope(opened)))
            .orElse(at);
  }

  /** Skips repeated calls from now on, where {@code policy} allows that. */
  public void skipCalls(SkipPolicy policy) {
    repeatedCalls.follow(policy);
  }

  /** Returns the methods that were executed so far. */
  public Set<MethodSymbol> enteredMethods() {
    return roots.entered();
  }

  /** Returns whether a method, closure or loop has run with records in hand or in a transaction. */
  public boolean hasWatched(Site code) {
    return relevance.wasWatched(code);
  }

  /** Returns the roots that were given up because they cause too much work. */
  public List<MethodSymbol> exhaustedRoots() {
    return roots.exhausted();
  }

  /** Returns where the engine itself failed. */
  public List<Notice> faults() {
    return roots.faults();
  }

  /** Returns the engine, with a fresh budget, for a dialect to run code between entry points. */
  public Engine engine() {
    roots.start();
    return new CallEngine(this, Exits.uncaught());
  }

  /** Tells the semantics that the code of {@code call} is not run. */
  void notFollowed(
      UnfollowedCall.Reason reason,
      Optional<JavaType> type,
      Optional<AbstractValue> receiver,
      EvaluatedCall call,
      ExecutionContext at) {
    recorder.leaves(call.site(), type, receiver.isPresent());
    UnfollowedCall unfollowed =
        new UnfollowedCall(
            reason,
            call.site(),
            type,
            receiver,
            call.name(),
            call.arguments(),
            at.state(),
            at.frame());
    semantics.notFollowed(unfollowed);
  }

  /** Tells the library models that {@code value} escapes to code that is not analyzed. */
  void onEscape(AbstractValue value, ExecutionContext at) {
    semantics.onEscape(value, at.state(), at.frame(), toLibraries(at));
  }

  Engine toLibraries(ExecutionContext at) {
    return new CallEngine(this, at.exits());
  }

  /** Returns whether to run further rounds, recursive calls and overloads, whose costs multiply. */
  boolean isThorough(ExecutionContext at) {
    return budget.taken() < THOROUGH_STEPS && relevance.isWatched(at);
  }

  /** Takes a step. Without one the path ends, so that nothing is concluded from a skipped part. */
  boolean takeStep(ExecutionContext at) {
    if (budget.taken() % STEPS_PER_CHECKPOINT == STEPS_PER_CHECKPOINT - 1) {
      progress.checkCancelled();
    }
    boolean taken = budget.take();
    if (!taken) {
      at.state().markUnreachable();
    }
    return taken;
  }

  AbstractValue evaluate(Expression expression, ExecutionContext at) {
    AbstractValue value = expressions.evaluate(expression, at);
    recorder.evaluated(expression, value, at.state());
    return value;
  }

  /** Evaluates what selects a branch, and logs the values that it rests on. */
  AbstractValue evaluateSelector(Expression selector, ExecutionContext at) {
    return recorder.selector(selector, at.frame(), () -> evaluate(selector, at));
  }

  List<AbstractValue> evaluateAll(List<Expression> all, ExecutionContext at) {
    List<AbstractValue> values = new ArrayList<>();
    all.forEach(each -> values.add(evaluate(each, at)));
    return values;
  }

  /** Returns {@code value} with what its declared type adds. */
  AbstractValue typed(AbstractValue value, TypeName declared, ExecutionContext at) {
    if (declared.arguments().size() == 1) {
      Sequences.declare(value, () -> at.frame().type().resolve(declared), at.state());
    }
    if (declared.isInferred() || !(value instanceof AbstractValue.Opaque opaque)) {
      return Scalars.ofType(value, declared.arrayDepth() > 0 ? "" : declared.simpleName());
    }
    JavaType type = at.frame().type().resolve(declared);
    return obtainedObjects
        .object(opaque, type)
        .<AbstractValue>map(at.state()::reference)
        .orElseGet(() -> symbolicInputs.materialise(value, type, at.state()));
  }

  Optional<AbstractValue> injected(Variable variable, TypeSymbol owner, State state, Frame frame) {
    return framework.inject(variable, owner, state, frame, new CallEngine(this, Exits.uncaught()));
  }

  Optional<JavaType> declaredType(Expression expression, ExecutionContext at) {
    return DeclaredTypes.of(expression, at);
  }

  JavaProject project() {
    return project;
  }

  CompositeSemantics semantics() {
    return semantics;
  }

  FrameworkModel framework() {
    return framework;
  }

  Recorder recorder() {
    return recorder;
  }

  ExactRuns exactRuns() {
    return exactRuns;
  }

  Budget budget() {
    return budget;
  }

  Relevance relevance() {
    return relevance;
  }

  CallSummaries summaries() {
    return summaries;
  }

  ConstructedBeans beans() {
    return beans;
  }

  LoopRounds rounds() {
    return rounds;
  }

  CallPruning pruning() {
    return pruning;
  }

  RepeatedCalls repeatedCalls() {
    return repeatedCalls;
  }

  Statements statements() {
    return statements;
  }

  Switches switches() {
    return switches;
  }

  TryStatements tries() {
    return tries;
  }

  Names names() {
    return names;
  }

  Branching branching() {
    return branching;
  }

  Closures closures() {
    return closures;
  }

  ExceptionTypes exceptionTypes() {
    return exceptionTypes;
  }

  ClassReflection typeQuestions() {
    return typeQuestions;
  }

  Calls calls() {
    return calls;
  }

  CallTargets callTargets() {
    return callTargets;
  }

  TargetChoices choices() {
    return choices;
  }

  Dispatch dispatch() {
    return dispatch;
  }

  LibraryCalls libraryCalls() {
    return libraryCalls;
  }

  MethodRuns methodRuns() {
    return methodRuns;
  }

  Construction construction() {
    return construction;
  }

  MutableFields laterChanges() {
    return laterChanges;
  }

  SymbolicInputs symbolicInputs() {
    return symbolicInputs;
  }

  EnumConstants enumConstants() {
    return enumConstants;
  }

  EnclosingInstances enclosingInstances() {
    return enclosingInstances;
  }

  FlowTracking flowTracking() {
    return flowTracking;
  }

  Fields fields() {
    return fields;
  }

  StaticFields staticFields() {
    return staticFields;
  }

  ReturnValueTracking followedResults() {
    return followedResults;
  }

  Assignments assignments() {
    return assignments;
  }

  void markEntered(MethodSymbol method) {
    roots.markEntered(method);
  }
}
