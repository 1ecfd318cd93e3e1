package dev.eoslint.analyzer.dialect.effect.call;

import dev.eoslint.analyzer.engine.query.Syntax;
import dev.eoslint.analyzer.ir.Expression;
import dev.eoslint.analyzer.ir.Statement;
import dev.eoslint.analyzer.ir.TypeDeclaration;
import dev.eoslint.analyzer.knowledge.library.LibraryMethod;
import dev.eoslint.analyzer.knowledge.names.LibraryName;
import dev.eoslint.analyzer.symbols.JavaType;
import dev.eoslint.analyzer.symbols.LocalSymbol;
import dev.eoslint.analyzer.symbols.MethodSymbol;
import dev.eoslint.analyzer.symbols.Resolution;
import dev.eoslint.analyzer.symbols.StepBack;
import dev.eoslint.analyzer.symbols.TypeArguments;
import dev.eoslint.analyzer.symbols.TypeSymbol;
import dev.eoslint.analyzer.symbols.TypedExpression;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Lists all the types that an expression may have, also where none is written.
 *
 * <p>The signatures of libraries are not known. But a harmless call can only return, or pass to a
 * function, an object of its own library or something that it was given: a type argument of its
 * receiver, an argument, or the result of a function. Any other call may hand out anything.
 */
final class PossibleTypes {
  /** Stands for any type, as a type variable does. */
  private static final JavaType ANY = JavaType.library("?");

  /** Stands for an object of a harmless library. Its type arguments are what it may hold. */
  private static final JavaType PLAIN = JavaType.library("java.lang.Object");

  private final IdleLibraryCalls library;
  private final IdentityHashMap<Expression, List<JavaType>> known = new IdentityHashMap<>();

  PossibleTypes(IdleLibraryCalls library) {
    this.library = library;
  }

  /** Returns the types that an expression may have. */
  Resolution<JavaType> of(TypedExpression code) {
    return resolution(typesOf(code));
  }

  /** Returns the types that a call or method reference may be made on. */
  Resolution<JavaType> receiversOf(TypedExpression call) {
    return resolution(receivers(call));
  }

  private static Resolution<JavaType> resolution(List<JavaType> types) {
    return new Resolution<>(
        types, !types.isEmpty() && types.stream().noneMatch(JavaType::isVariable));
  }

  private List<JavaType> typesOf(TypedExpression code) {
    // Broken code can declare a variable with itself.
    List<JavaType> types = known.putIfAbsent(code.expression(), List.of(ANY));
    if (types == null) {
      types = find(code).distinct().toList();
      types = types.isEmpty() ? List.of(ANY) : types;
      known.put(code.expression(), types);
    }
    return types;
  }

  private Stream<JavaType> find(TypedExpression code) {
    Expression expression = code.expression();
    if (expression instanceof Expression.Call call) {
      return resultsOf(code, call.name());
    } else if (expression instanceof Expression.Name name) {
      return code.local().map(this::ofLocal).orElseGet(() -> ofName(code, name.identifier()));
    } else if (expression instanceof Expression.Select select) {
      return ofMember(code, select);
    } else if (expression instanceof Expression.Conditional choice) {
      return Stream.of(choice.whenTrue(), choice.whenFalse())
          .flatMap(branch -> typesOf(code.part(branch)).stream());
    } else if (expression instanceof Expression.Assignment assignment) {
      return typesOf(code.part(assignment.target())).stream();
    } else if (expression instanceof Expression.ArrayAccess element) {
      return typesOf(code.part(element.array())).stream()
          .flatMap(array -> array.arrayDepth() > 0 ? array.elementType().stream() : within(array));
    } else if (expression instanceof Expression.ArrayCreation array) {
      return Stream.of(
          array.elements().isEmpty() ? ANY : holding(given(array.elements(), code).toList()));
    } else if (expression instanceof Expression.ClassLiteral literal) {
      return Stream.of(holding(List.of(code.in().resolve(literal.type()))));
    } else if (expression instanceof Expression.Creation made) {
      JavaType type = code.in().resolve(made.type());
      return Stream.of(
          type.arguments().isEmpty() && type.symbol().isEmpty()
              ? type.withArguments(given(made.arguments(), code).toList())
              : type);
    } else if (expression instanceof Expression.Literal
        || expression instanceof Expression.Binary
        || expression instanceof Expression.Unary
        || expression instanceof Expression.InstanceOf) {
      return Stream.of(PLAIN);
    }
    // What is left has its type written out, or has none. The name of a type need not be resolved.
    return code.types().stream();
  }

  private static Stream<JavaType> ofName(TypedExpression code, String name) {
    return code.field()
        .map(TypeSymbol.FieldSymbol::type)
        .or(() ->
            code.in()
                .ownersOf(name)
                .filter(type -> type.hasEnumConstant(name))
                .findFirst()
                .map(JavaType::of))
        .or(() -> code.in().resolveName(name))
        .or(() -> Optional.of(PLAIN).filter(any -> isGeneratedLogger(name, code.in())))
        .map(Stream::of)
        .orElseGet(
            () -> inheritsUnseenMembers(code.in()) ? Stream.of(ANY) : importing(name, code.in()));
  }

  /** Returns whether a name means the field that Lombok adds for {@code @Slf4j} and its like. */
  private static boolean isGeneratedLogger(String name, TypeSymbol in) {
    return (name.equalsIgnoreCase("log") || name.equalsIgnoreCase("logger"))
        && in.enclosing()
            .flatMap(type -> type.declaration().annotations().stream())
            .anyMatch(each -> LibraryName.LOGGER_ANNOTATION.matches(each.simpleName()));
  }

  /** A field of a library, such as {@code System.out}, is judged as the class that declares it. */
  private Stream<JavaType> ofMember(TypedExpression code, Expression.Select select) {
    Optional<JavaType> named =
        code.field().isPresent() || startsWithVariable(code)
            ? Optional.empty()
            : select.dottedName().flatMap(code.in()::resolveName);
    if (named.isPresent()) {
      return named.stream();
    }
    return typesOf(code.part(select.scope())).stream()
        .flatMap(holder ->
            holder.symbol().isEmpty() || holder.arrayDepth() > 0
                ? within(holder)
                : Stream.of(fieldOf(holder, holder.symbol().get(), code, select.name())));
  }

  private static boolean startsWithVariable(TypedExpression code) {
    return code.expression() instanceof Expression.Select select
        ? startsWithVariable(code.part(select.scope()))
        : code.variable().isPresent();
  }

  private static JavaType fieldOf(
      JavaType holder, TypeSymbol type, TypedExpression code, String name) {
    return code.fieldIn(type)
        .map(field -> TypeArguments.seenFrom(holder, field.owner(), field.type()))
        .orElse(type.hasEnumConstant(name) ? holder : ANY);
  }

  private Stream<JavaType> ofLocal(LocalSymbol local) {
    if (!local.declaration().type().isInferred()) {
      return Stream.of(local.type());
    }
    return local
        .initializer()
        .map(value -> typesOf(value).stream())
        .or(() -> local.iterable().map(all -> typesOf(all).stream().flatMap(this::elementsOf)))
        .or(() ->
            Syntax.declaredAround(local.declaration().site(), local.owner())
                .map(method -> ofParameter(local, method)))
        .orElseGet(() -> ofParameterInField(local));
  }

  /** Returns the types of a parameter of the lambda that a field starts with. */
  private static Stream<JavaType> ofParameterInField(LocalSymbol local) {
    return local
        .owner()
        .declaredFields()
        .filter(field ->
            field.declaration().initialiser().orElse(null) instanceof Expression.Lambda lambda
                && lambda.parameters().contains(local.declaration()))
        .flatMap(field -> parametersOf(field.type()));
  }

  private Stream<JavaType> elementsOf(JavaType all) {
    return all.arrayDepth() > 0 ? all.elementType().stream() : handedOut(all, "iterator");
  }

  /** Returns the types of the parameter of a lambda, or of a handler for several exceptions. */
  private Stream<JavaType> ofParameter(LocalSymbol local, MethodSymbol method) {
    return Stream.concat(
        Syntax.handlersAround(local.declaration().site(), method)
            .filter(handler -> handler.site().equals(local.declaration().site()))
            .flatMap(handler -> handler.types().stream().map(method.owner()::resolve)),
        method
            .find(Expression.Lambda.class)
            .filter(lambda -> lambda.parameters().contains(local.declaration()))
            .flatMap(lambda -> passedTo(lambda, method)));
  }

  /** Returns what a function may be passed, judging by the call or variable that gets it. */
  private Stream<JavaType> passedTo(Expression function, MethodSymbol method) {
    if (isInterceptor(method.returnType())
        && method
            .find(Statement.Return.class)
            .anyMatch(it -> it.value().equals(Optional.of(function)))) {
      return parametersOf(method.returnType());
    }
    return Stream.concat(
        method.locals().stream()
            .filter(local -> local.declaration().initialiser().equals(Optional.of(function)))
            .flatMap(local -> parametersOf(local.type())),
        method
            .partsOf(Expression.Call.class)
            .filter(call -> call.expression().arguments().contains(function))
            .flatMap(call -> passedBy(call, function, method)));
  }

  private Stream<JavaType> passedBy(
      TypedExpression call, Expression function, MethodSymbol method) {
    List<Expression> arguments = call.expression().arguments();
    int index = arguments.indexOf(function);
    // A function can get the result of one before it.
    List<Expression> others =
        IntStream.range(0, arguments.size())
            .filter(other -> other < index || (other > index && !arguments.get(other).isFunction()))
            .mapToObj(arguments::get)
            .toList();
    String name = call.expression().methodName().orElseThrow();
    return receivers(call).stream()
        .flatMap(type -> {
          List<MethodSymbol> callees = calleesOn(type, call);
          if (!callees.isEmpty()) {
            return callees.stream().flatMap(callee -> passedBy(callee, index, type));
          }
          if (!library.computes(type, name)) {
            return Stream.of(ANY);
          }
          List<JavaType> inputs =
              Stream.concat(handedOut(type, name), given(others, call)).toList();
          // In collect(toMap(x -> ...)), the elements come from the call further out.
          Stream<JavaType> outer =
              isStatic(call) && others.stream().allMatch(Expression::isFunction)
                  ? orAny(passedTo(call.expression(), method))
                  : Stream.empty();
          return Stream.of(Stream.of(holding(inputs)), inputs.stream(), outer)
              .flatMap(each -> each);
        });
  }

  private static Stream<JavaType> passedBy(MethodSymbol callee, int index, JavaType receiver) {
    return orAny(
        callee
            .parameterTypes()
            .skip(index)
            .limit(1)
            .flatMap(type -> parametersOf(TypeArguments.seenFrom(receiver, callee.owner(), type))));
  }

  /** Returns what the method of a functional interface may take. */
  private static Stream<JavaType> parametersOf(JavaType function) {
    if (function.name().startsWith("java.util.") || isInterceptor(function)) {
      return Stream.concat(Stream.of(PLAIN), function.arguments().stream());
    }
    return orAny(
        function.symbol().stream()
            .flatMap(TypeSymbol::allMethods)
            .filter(method -> method.declaration().body().isEmpty())
            .flatMap(method ->
                method
                    .parameterTypes()
                    .map(type -> TypeArguments.seenFrom(function, method.owner(), type))));
  }

  private static boolean isInterceptor(JavaType type) {
    return type.symbol().isEmpty() && LibraryName.CONTAINER_INTERCEPTOR.matches(type.simpleName());
  }

  private List<JavaType> receivers(TypedExpression call) {
    if (call.receiver().isPresent()) {
      return typesOf(call.receiver().get());
    }
    String name = call.expression().methodName().orElseThrow();
    TypeSymbol in = call.method().map(MethodSymbol::owner).orElse(call.in());
    return in.ownersOf(name)
        .filter(owner -> !call.calleesOn(owner).isEmpty())
        .findFirst()
        .map(owner -> List.of(JavaType.of(owner)))
        .orElseGet(
            () -> Stream.concat(in.enclosing().map(JavaType::of), importing(name, in)).toList());
  }

  /** Returns the types whose static imports may bring in a member. */
  private static Stream<JavaType> importing(String member, TypeSymbol in) {
    return in.file().imports().stream()
        .filter(each -> each.mayImportMember(member))
        .map(each -> in.named(each.memberOwner()));
  }

  private static boolean inheritsUnseenMembers(TypeSymbol in) {
    return in.enclosing()
        .flatMap(type -> type.lineage().stream())
        .anyMatch(type -> !type.declaration().extended().isEmpty() && type.superClass().isEmpty());
  }

  private static boolean isStatic(TypedExpression call) {
    return call.receiver()
        .map(scope -> scope.expression().dottedName().isPresent() && scope.variable().isEmpty())
        .orElse(true);
  }

  private Stream<JavaType> resultsOf(TypedExpression call, String name) {
    return receivers(call).stream()
        .flatMap(type -> {
          List<MethodSymbol> callees = calleesOn(type, call);
          return callees.isEmpty()
              ? resultsOfLibrary(type, call, name)
              : callees.stream()
                  .map(it -> TypeArguments.seenFrom(type, it.owner(), it.returnType()))
                  .map(result -> result.isVariable() ? classAskedBy(call).orElse(ANY) : result);
        });
  }

  private Stream<JavaType> resultsOfLibrary(JavaType type, TypedExpression call, String name) {
    Optional<JavaType> certain =
        library.resultOf(type, name).or(() -> classAskedBy(call).filter(any -> isLookup(name)));
    if (certain.isPresent()) {
      return certain.stream();
    }
    List<JavaType> inputs =
        Stream.concat(handedOut(type, name), given(call.expression().arguments(), call)).toList();
    boolean givesHolder =
        library.isIdle(type, name)
            && type.symbol().isEmpty()
            && (LibraryMethod.SAME_ELEMENTS.has(name) || LibraryMethod.MAPS.has(name))
            && !name.equals("collect");
    return Stream.concat(
        Stream.of(holding(inputs)), givesHolder ? Stream.empty() : inputs.stream());
  }

  private static boolean isLookup(String method) {
    return method.equals("getBean") || method.equals("unwrap");
  }

  /** Returns the class that a call such as {@code unwrap(Session.class)} asks for. */
  private static Optional<JavaType> classAskedBy(TypedExpression call) {
    return call.expression().arguments().stream()
        .flatMap(argument ->
            argument instanceof Expression.ClassLiteral asked
                ? Stream.of(call.in().resolve(asked.type()))
                : Stream.empty())
        .findFirst();
  }

  /** Returns what a method that is not in the sources can take out of its receiver. */
  private Stream<JavaType> handedOut(JavaType type, String name) {
    if (!library.handsOutOnlyData(type, name)) {
      return Stream.of(ANY);
    }
    Stream<JavaType> inherited =
        TypeArguments.unreadParentsOf(type).flatMap(parent -> parent.arguments().stream());
    // Such as valueOf(), which the compiler adds.
    Stream<JavaType> constants =
        type.symbol().filter(own -> own.declaration().kind() == TypeDeclaration.Kind.ENUM).stream()
            .map(JavaType::of);
    return Stream.of(Stream.of(PLAIN), type.arguments().stream(), inherited, constants)
        .flatMap(each -> each)
        .flatMap(PossibleTypes::within);
  }

  /** Returns what a library can get from some arguments of a call. */
  private Stream<JavaType> given(List<Expression> arguments, TypedExpression call) {
    return arguments.stream()
        .map(call::part)
        .flatMap(argument -> {
          if (argument.expression() instanceof Expression.MethodReference reference) {
            return reference.name().equals("new")
                ? receivers(argument).stream()
                : resultsOf(argument, reference.name());
          }
          return argument.expression() instanceof Expression.Lambda
              ? StepBack.toResults(argument).stream().flatMap(it -> typesOf(it).stream())
              : typesOf(argument).stream();
        })
        .flatMap(PossibleTypes::within)
        .distinct();
  }

  private static List<MethodSymbol> calleesOn(JavaType type, TypedExpression call) {
    return type.symbol()
        .filter(any -> type.arrayDepth() == 0)
        .map(call::calleesOn)
        .orElse(List.of());
  }

  /** Returns a type and all that a library can take out of it, at any depth. */
  private static Stream<JavaType> within(JavaType type) {
    if (type.symbol().isPresent() && TypeArguments.unreadParentsOf(type).findAny().isEmpty()) {
      return Stream.of(type.withArrayDepth(0));
    }
    return Stream.concat(
        Stream.of(type.is(PLAIN.name()) ? PLAIN : type.withArrayDepth(0)),
        type.arguments().stream().flatMap(PossibleTypes::within));
  }

  private static JavaType holding(List<JavaType> contents) {
    return PLAIN.withArguments(contents.stream().distinct().toList());
  }

  private static Stream<JavaType> orAny(Stream<JavaType> types) {
    List<JavaType> found = types.toList();
    return found.isEmpty() ? Stream.of(ANY) : found.stream();
  }
}
