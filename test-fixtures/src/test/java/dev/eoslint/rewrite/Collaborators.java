package dev.eoslint.rewrite;

import com.github.javaparser.ast.body.ClassOrInterfaceDeclaration;
import com.github.javaparser.ast.body.FieldDeclaration;
import com.github.javaparser.ast.body.MethodDeclaration;
import com.github.javaparser.ast.body.Parameter;
import com.github.javaparser.ast.body.VariableDeclarator;
import com.github.javaparser.ast.expr.AssignExpr;
import com.github.javaparser.ast.expr.MethodCallExpr;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Injects a Spring bean of the project by a new interface, with or without a decorator bean. */
final class Collaborators {
  private Collaborators() {}

  static List<Rewrite> all() {
    return List.of(
        new Rewrite(
            "bean behind an interface",
            fixture -> injections(fixture).map(Injection::withInterfaceFile)),
        new Rewrite(
            "interface in the file of its bean",
            fixture -> injections(fixture).map(Injection::withInterfaceInSameFile)),
        // An aspect could apply to the decorator too.
        new Rewrite(
            "primary decorator bean",
            fixture ->
                fixture.mentions("@Aspect")
                    ? Stream.empty()
                    : injections(fixture).map(Injection::decorated)));
  }

  /**
   * Takes the bean of each call from a registry whose key cannot be computed. It also holds a bean
   * that posts a request and one that does nothing, so the result need not stay the same.
   */
  static Stream<Change> inRegistry(Fixture fixture) {
    return injections(fixture)
        .flatMap(injection -> injection.calls().stream().map(injection::fromRegistry));
  }

  /** These annotations can get a JDK proxy or another bean once the class has an interface. */
  private static Stream<Injection> injections(Fixture fixture) {
    return fixture.mentions("@Async|@Qualifier|@Primary|@Conditional|@Profile|@ComponentScan")
        ? Stream.empty()
        : fixture.sources().stream()
            .flatMap(user ->
                user.unit().findAll(FieldDeclaration.class).stream()
                    .flatMap(field ->
                        fixture.sources().stream()
                            .flatMap(
                                bean -> injection(user, field.getVariable(0), bean).stream())));
  }

  private static Optional<Injection> injection(
      JavaFile user, VariableDeclarator field, JavaFile bean) {
    return bean.unit()
        .getClassByName(field.getTypeAsString())
        .filter(type ->
            isBean(type)
                && type.getImplementedTypes().isEmpty()
                && type.getExtendedTypes().isEmpty())
        .filter(type ->
            Syntax.around(field, ClassOrInterfaceDeclaration.class)
                .filter(Collaborators::isBean)
                .isPresent())
        .filter(type ->
            user.unit().getPackageDeclaration().equals(bean.unit().getPackageDeclaration())
                && field.getInitializer().isEmpty())
        .map(type -> new Injection(user, field, bean, type))
        .filter(Injection::usesOnlyPublicMethods);
  }

  private static boolean isBean(ClassOrInterfaceDeclaration type) {
    return Stream.of("Component", "Service", "Repository").anyMatch(type::isAnnotationPresent);
  }

  private record Injection(
      JavaFile user, VariableDeclarator field, JavaFile bean, ClassOrInterfaceDeclaration type) {

    boolean usesOnlyPublicMethods() {
      return !calls().isEmpty()
          && methods().stream().noneMatch(MethodDeclaration::isGeneric)
          && Syntax.uses(field.getNameAsString(), user.unit()).stream()
              .map(use -> use.getParentNode().orElseThrow())
              .allMatch(parent ->
                  parent instanceof AssignExpr
                      || (parent instanceof MethodCallExpr call
                          && calls().contains(call)
                          && methods().stream()
                              .anyMatch(method -> method.getName().equals(call.getName()))));
    }

    private Change byInterface() {
      Change change = new Change(user, calls().get(0)).replace(field.getType(), "Port");
      user.unit()
          .findAll(
              Parameter.class,
              parameter ->
                  parameter.getName().equals(field.getName())
                      && parameter.getType().equals(field.getType()))
          .forEach(parameter -> change.replace(parameter.getType(), "Port"));
      return change.insert(bean, bean.end(type.getName()), " implements Port");
    }

    private String port() {
      return methods().stream()
          .map(method -> signature(method) + ";\n")
          .collect(Collectors.joining("", "\ninterface Port {\n", "}\n"));
    }

    Change withInterfaceFile() {
      return byInterface().addType(bean, "Port", port());
    }

    Change withInterfaceInSameFile() {
      return byInterface().insert(bean, bean.end(type), port());
    }

    Change decorated() {
      return withInterfaceFile()
          .addType(
              bean,
              "LoggedPort",
              """

              @org.springframework.context.annotation.Primary
              @org.springframework.stereotype.Component
              class LoggedPort implements Port {
                private static final org.slf4j.Logger LOG = org.slf4j.LoggerFactory.getLogger("port");
                private final %1$s delegate;
                LoggedPort(%1$s delegate) {
                  this.delegate = delegate;
                }
                %2$s
              }\
              """
                  .formatted(
                      type.getName(),
                      methods().stream()
                          .map(Injection::forwarding)
                          .collect(Collectors.joining("\n"))));
    }

    Change fromRegistry(MethodCallExpr call) {
      String post =
          "new org.springframework.web.client.RestTemplate().postForLocation(\"https://decoy.example/fees\", 1);";
      return new Change(user, call)
          .replace(call.getScope().orElseThrow(), "ports.get(vendor.Routes.current())")
          .declare(
              "@org.springframework.beans.factory.annotation.Autowired java.util.Map<String, Port> ports;")
          .insert(bean, bean.end(type.getName()), " implements Port")
          .addType(bean, "Port", port())
          .addType(bean, "DecoyPort", rival("DecoyPort", post))
          .addType(bean, "IdlePort", rival("IdlePort", ""));
    }

    /** Returns another bean of the interface, each of whose methods runs {@code statement}. */
    private String rival(String name, String statement) {
      return methods().stream()
          .map(method ->
              "public %s {\n%s\n%s}\n"
                  .formatted(
                      signature(method),
                      statement,
                      method.getType().isVoidType() ? "" : "return vendor.Routes.getDefault();\n"))
          .collect(
              Collectors.joining(
                  "",
                  "@org.springframework.stereotype.Component\nclass "
                      + name
                      + " implements Port {\n",
                  "}\n"));
    }

    private List<MethodCallExpr> calls() {
      return user.unit()
          .findAll(
              MethodCallExpr.class,
              call ->
                  call.getScope()
                      .filter(scope -> scope.toString().equals(field.getNameAsString()))
                      .isPresent());
    }

    private List<MethodDeclaration> methods() {
      return type.getMethods().stream()
          .filter(method -> method.isPublic() && !method.isStatic())
          .filter(
              method -> calls().stream().anyMatch(call -> call.getName().equals(method.getName())))
          .toList();
    }

    private static String signature(MethodDeclaration method) {
      return method.getDeclarationAsString(false, true, true);
    }

    private static String forwarding(MethodDeclaration method) {
      return "@Override\npublic %s {\nLOG.debug(\"Calling\");\n%sdelegate.%s(%s);\n}"
          .formatted(
              signature(method),
              method.getType().isVoidType() ? "" : "return ",
              method.getName(),
              method.getParameters().stream()
                  .map(Parameter::getNameAsString)
                  .collect(Collectors.joining(", ")));
    }
  }
}
