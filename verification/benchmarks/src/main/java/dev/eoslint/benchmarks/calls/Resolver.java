package dev.eoslint.benchmarks.calls;

import com.github.javaparser.ast.ImportDeclaration;
import com.github.javaparser.ast.Node;
import com.github.javaparser.ast.body.CallableDeclaration;
import com.github.javaparser.ast.body.MethodDeclaration;
import com.github.javaparser.ast.body.Parameter;
import com.github.javaparser.ast.body.RecordDeclaration;
import com.github.javaparser.ast.body.TypeDeclaration;
import com.github.javaparser.ast.body.VariableDeclarator;
import com.github.javaparser.ast.expr.CastExpr;
import com.github.javaparser.ast.expr.ClassExpr;
import com.github.javaparser.ast.expr.EnclosedExpr;
import com.github.javaparser.ast.expr.Expression;
import com.github.javaparser.ast.expr.FieldAccessExpr;
import com.github.javaparser.ast.expr.MethodCallExpr;
import com.github.javaparser.ast.expr.NameExpr;
import com.github.javaparser.ast.expr.ObjectCreationExpr;
import com.github.javaparser.ast.expr.TypeExpr;
import com.github.javaparser.ast.nodeTypes.NodeWithSimpleName;
import com.github.javaparser.ast.nodeTypes.NodeWithType;
import com.github.javaparser.ast.nodeTypes.NodeWithTypeParameters;
import com.github.javaparser.ast.stmt.ForEachStmt;
import com.github.javaparser.ast.type.ClassOrInterfaceType;
import com.github.javaparser.ast.type.Type;
import com.github.javaparser.ast.type.TypeParameter;
import com.github.javaparser.ast.type.WildcardType;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the declared types of expressions. It knows nothing of values. */
record Resolver(Hierarchy hierarchy) {
  private static final Pattern CONTAINER =
      Pattern.compile(
          "\\w*(List|Set|Map|Queue)|Collection|Iterable|Iterator|Entry|Stream|Optional|Supplier|Class|(Object)?Provider");

  Optional<StaticType> typeOf(Expression expression) {
    if (expression instanceof EnclosedExpr enclosed) {
      return typeOf(enclosed.getInner());
    } else if (expression instanceof CastExpr cast) {
      return of(cast.getType());
    } else if (expression instanceof ObjectCreationExpr creation) {
      return of(creation.getType());
    } else if (expression instanceof NameExpr name) {
      return ofName(name.getNameAsString(), name);
    } else if (expression instanceof TypeExpr name) {
      // The parser takes the variable in 'service::handle' for a type.
      return ofName(name.toString().replaceAll("<.*|.*\\.", ""), name);
    } else if (expression instanceof FieldAccessExpr access) {
      return typeOf(access.getScope()).flatMap(owner -> field(owner, access.getNameAsString()));
    } else if (expression instanceof MethodCallExpr call) {
      return resultOf(call);
    }
    Optional<TypeDeclaration<?>> own = Hierarchy.typesAround(expression).findFirst();
    if (expression.isSuperExpr()) {
      return own.flatMap(type -> Hierarchy.parentsOf(type).findFirst()).flatMap(this::of);
    }
    return own.filter(any -> expression.isThisExpr()).map(StaticType::of);
  }

  /** Returns the type in which the method of a call is looked up. */
  Optional<StaticType> receiverOf(MethodCallExpr call) {
    if (call.getScope().isPresent()) {
      return typeOf(call.getScope().get());
    }
    Stream<TypeDeclaration<?>> imported =
        call.findCompilationUnit().orElseThrow().getImports().stream()
            .filter(ImportDeclaration::isStatic)
            .map(each -> each.getNameAsString().replaceFirst("\\." + call.getName() + "$", ""))
            .flatMap(owner -> hierarchy.find(owner.replaceAll(".*\\.", ""), call).stream());
    return Stream.concat(Hierarchy.typesAround(call), imported)
        .filter(type -> methods(type, call.getNameAsString()).findAny().isPresent())
        .findFirst()
        .or(() -> Hierarchy.typesAround(call).findFirst())
        .map(StaticType::of);
  }

  /** Returns the methods with a name that a type declares or inherits, the nearest first. */
  Stream<MethodDeclaration> methods(TypeDeclaration<?> type, String name) {
    return hierarchy.upFrom(type).stream().flatMap(each -> each.getMethodsByName(name).stream());
  }

  /** Returns the meaning of a written type. A variable stands for its bound. */
  Optional<StaticType> of(Type written) {
    if (written instanceof WildcardType wildcard) {
      return wildcard.getExtendedType().flatMap(this::of);
    }
    if (!(written instanceof ClassOrInterfaceType type)) {
      return Optional.empty();
    }
    String name = type.getNameAsString();
    Optional<TypeParameter> variable =
        type.stream(Node.TreeTraversal.PARENTS)
            .flatMap(each ->
                each instanceof NodeWithTypeParameters<?> generic
                    ? generic.getTypeParameters().stream()
                    : Stream.empty())
            .filter(each -> each.getNameAsString().equals(name))
            .findFirst();
    if (variable.isPresent()) {
      return variable.get().getTypeBound().getFirst().flatMap(this::of);
    }
    Optional<TypeDeclaration<?>> declaration = hierarchy.find(type);
    if (declaration.isEmpty() && CONTAINER.matcher(name).matches()) {
      return type.getTypeArguments()
          .flatMap(arguments -> arguments.getLast())
          .flatMap(this::of)
          .map(StaticType::asElement);
    }
    return Optional.of(new StaticType(name, declaration, false));
  }

  private Optional<StaticType> resultOf(MethodCallExpr call) {
    String name = call.getNameAsString();
    Optional<StaticType> receiver = receiverOf(call);
    String property = name.replaceFirst("^get(?=.)", "");
    return receiver.flatMap(StaticType::declaration).stream()
        .flatMap(type -> methods(type, name))
        .findFirst()
        .flatMap(method -> of(method.getType()))
        .or(() -> receiver.flatMap(owner -> field(owner, property)))
        .or(() ->
            call.getArguments().stream()
                .filter(Expression::isClassExpr)
                .map(ClassExpr.class::cast)
                .findFirst()
                .flatMap(literal -> of(literal.getType()))
                .filter(type -> type.declaration().isPresent() || name.equals("getBean")))
        .or(() -> receiver.filter(type -> type.isElement() || Effects.isPartOfClient(name)));
  }

  private Optional<StaticType> ofName(String name, Node place) {
    Optional<Node> local =
        place.stream(Node.TreeTraversal.PARENTS)
            .takeWhile(each -> !(each instanceof TypeDeclaration))
            .flatMap(Node::stream)
            .filter(each -> each instanceof NodeWithType && isNamed(each, name))
            .filter(each -> !(each instanceof CallableDeclaration) && !each.isAncestorOf(place))
            .filter(each -> each.getBegin().orElseThrow().isBefore(place.getBegin().orElseThrow()))
            .findFirst();
    if (local.isPresent()) {
      return ofVariable(local.get());
    } else if (Character.isUpperCase(name.charAt(0)) && hierarchy.find(name, place).isPresent()) {
      return hierarchy.find(name, place).map(StaticType::of);
    }
    return Hierarchy.typesAround(place)
        .flatMap(type -> field(StaticType.of(type), name).stream())
        .findFirst();
  }

  private Optional<StaticType> ofVariable(Node variable) {
    Type type = ((NodeWithType<?, ?>) variable).getType();
    if (!type.isVarType() && !type.isUnknownType()) {
      return of(type);
    } else if (variable instanceof VariableDeclarator local && local.getInitializer().isPresent()) {
      return typeOf(local.getInitializer().get());
    }
    // The variable of a loop or a lambda is an element of what is iterated.
    Node user = variable.getParentNode().flatMap(Node::getParentNode).orElseThrow();
    Optional<Expression> iterated =
        user instanceof ForEachStmt loop
            ? Optional.of(loop.getIterable())
            : user instanceof MethodCallExpr call ? call.getScope() : Optional.empty();
    return iterated.flatMap(this::typeOf).filter(StaticType::isElement);
  }

  /** Ignores the case of the name, so that it also finds the field of a generated getter. */
  private Optional<StaticType> field(StaticType owner, String name) {
    return owner.declaration().stream()
        .flatMap(type -> hierarchy.upFrom(type).stream())
        .flatMap(Resolver::fieldsOf)
        .filter(each -> ((NodeWithSimpleName<?>) each).getNameAsString().equalsIgnoreCase(name))
        .findFirst()
        .flatMap(this::ofVariable);
  }

  private static Stream<Node> fieldsOf(TypeDeclaration<?> type) {
    List<Parameter> components =
        type instanceof RecordDeclaration record ? record.getParameters() : List.of();
    return Stream.concat(
        components.stream(),
        type.getFields().stream().flatMap(field -> field.getVariables().stream()));
  }

  private static boolean isNamed(Node node, String name) {
    return node instanceof NodeWithSimpleName<?> named && named.getNameAsString().equals(name);
  }
}
