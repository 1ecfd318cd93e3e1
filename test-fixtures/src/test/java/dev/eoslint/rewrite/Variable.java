package dev.eoslint.rewrite;

import com.github.javaparser.ast.Node;
import com.github.javaparser.ast.body.FieldDeclaration;
import com.github.javaparser.ast.body.Parameter;
import com.github.javaparser.ast.body.RecordDeclaration;
import com.github.javaparser.ast.body.VariableDeclarator;
import com.github.javaparser.ast.expr.AnnotationExpr;
import com.github.javaparser.ast.expr.AssignExpr;
import com.github.javaparser.ast.expr.Expression;
import com.github.javaparser.ast.expr.FieldAccessExpr;
import com.github.javaparser.ast.expr.SimpleName;
import com.github.javaparser.ast.expr.UnaryExpr;
import com.github.javaparser.ast.expr.VariableDeclarationExpr;
import com.github.javaparser.ast.stmt.BlockStmt;
import com.github.javaparser.ast.stmt.ExpressionStmt;
import com.github.javaparser.ast.stmt.Statement;
import com.github.javaparser.ast.stmt.SwitchEntry;
import com.github.javaparser.ast.stmt.TryStmt;
import com.github.javaparser.ast.type.Type;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A local variable, a parameter, or a field that only its own class uses.
 *
 * @param uses the reads and writes, each as a name or as {@code this.name}
 */
record Variable(JavaFile file, Node declaration, SimpleName name, Type type, List<Node> uses) {

  /** Returns the locals that have a statement to themselves. */
  static Stream<Variable> locals(Fixture fixture) {
    return fixture.find(
        VariableDeclarator.class,
        (file, variable) ->
            Syntax.parent(variable) instanceof VariableDeclarationExpr all
                    && all.getVariables().size() == 1
                    && all.getAnnotations().isEmpty()
                    && Syntax.parent(all) instanceof ExpressionStmt statement
                    && Syntax.parent(statement) instanceof BlockStmt
                    && Syntax.member(statement).isPresent()
                ? Optional.of(
                    new Variable(
                        file,
                        variable,
                        variable.getName(),
                        variable.getType(),
                        Syntax.after(statement).stream()
                            .flatMap(
                                later -> Syntax.uses(variable.getNameAsString(), later).stream())
                            .toList()))
                : Optional.empty());
  }

  static Variable of(JavaFile file, Parameter parameter) {
    return new Variable(
        file,
        parameter,
        parameter.getName(),
        parameter.getType(),
        Syntax.uses(parameter.getNameAsString(), Syntax.parent(parameter)));
  }

  /** Leaves out the classes whose fields a library reads, writes or generates code for. */
  static Stream<Variable> fields(Fixture fixture) {
    Pattern reflected =
        Pattern.compile(
            "lombok|@Entity|@Document|@ConfigurationProperties|Serializable|org.apache.flink");
    return fixture.find(
        FieldDeclaration.class,
        (file, field) ->
            field.getVariables().size() == 1
                    && Syntax.member(field.getVariable(0)).isPresent()
                    && !reflected.matcher(file.text()).find()
                ? field(fixture, file, field)
                : Optional.empty());
  }

  private static Optional<Variable> field(Fixture fixture, JavaFile file, FieldDeclaration field) {
    VariableDeclarator variable = field.getVariable(0);
    String name = variable.getNameAsString();
    Node owner = Syntax.parent(field);
    List<FieldAccessExpr> accesses =
        file.unit().findAll(FieldAccessExpr.class, each -> each.getNameAsString().equals(name));
    boolean own =
        accesses.stream().allMatch(each -> each.getScope().isThisExpr())
            && Syntax.declared(file.unit())
                    .filter(each -> each.asString().equals(name))
                    .map(each -> Syntax.parent(Syntax.parent(each)))
                    .filter(each ->
                        each instanceof FieldDeclaration || each instanceof RecordDeclaration)
                    .count()
                == 1
            && !fixture.mentions("\\." + name + "::")
            && (field.isPrivate() || fixture.sources().size() == 1);
    List<Node> uses =
        Stream.concat(
                accesses.stream(),
                Syntax.uses(name, owner).stream().filter(use -> !isHidden(name, use, owner)))
            .toList();
    return own
        ? Optional.of(new Variable(file, variable, variable.getName(), variable.getType(), uses))
        : Optional.empty();
  }

  private static boolean isHidden(String name, Node use, Node owner) {
    return Syntax.declared(owner)
        .filter(each -> each.asString().equals(name))
        .filter(each -> each.getBegin().orElseThrow().isBefore(use.getBegin().orElseThrow()))
        .map(Syntax::parent)
        .filter(each -> !(Syntax.parent(each) instanceof FieldDeclaration))
        .map(each ->
            each instanceof Parameter
                ? Syntax.parent(each)
                : Syntax.ancestors(each)
                    .filter(
                        scope -> scope instanceof Statement && !(scope instanceof ExpressionStmt))
                    .findFirst()
                    .orElse(each))
        .anyMatch(scope -> Syntax.contains(scope, use));
  }

  /** Returns the statement or the member that declares it. */
  Node whole() {
    Node parent = Syntax.parent(declaration);
    return parent instanceof FieldDeclaration ? parent : Syntax.parent(parent);
  }

  Optional<Expression> initializer() {
    return declaration instanceof VariableDeclarator variable
        ? variable.getInitializer()
        : Optional.empty();
  }

  List<Node> writes() {
    return uses.stream().filter(Variable::isWrite).toList();
  }

  List<Node> reads() {
    return uses.stream().filter(use -> !isWrite(use)).toList();
  }

  /** Returns the only value that it gets, at its declaration or in a constructor. */
  Optional<Expression> onlyValue() {
    List<Node> writes = writes();
    if (writes.isEmpty()) {
      return initializer();
    }
    return writes.size() == 1
            && whole() instanceof FieldDeclaration field
            && field.isFinal()
            && Syntax.parent(writes.get(0)) instanceof AssignExpr assignment
        ? Optional.of(assignment.getValue())
        : Optional.empty();
  }

  /** Returns whether a call can stand for each read, and its type can be a type argument. */
  boolean canBeWrapped() {
    return type.isClassOrInterfaceType()
        && Local.canBeNamed(type)
        && !reads().isEmpty()
        && reads().stream()
            .noneMatch(use ->
                Syntax.parent(use) instanceof TryStmt
                    || Syntax.parent(use) instanceof SwitchEntry
                    || Syntax.around(use, AnnotationExpr.class).isPresent());
  }

  Change change() {
    return new Change(file, declaration);
  }

  /** Puts the variable into a holder, such as a {@code Supplier}, and reads it with a call. */
  Change wrapped(String holder, String call) {
    Change change = change().replace(type, holder + "<" + file.source(type) + ">");
    reads().forEach(read -> change.replace(read, file.source(read) + call));
    return change;
  }

  private static boolean isWrite(Node use) {
    Node parent = Syntax.parent(use);
    return (parent instanceof AssignExpr assignment && Syntax.isSame(assignment.getTarget(), use))
        || (parent instanceof UnaryExpr unary && unary.getOperator().asString().length() == 2);
  }
}
