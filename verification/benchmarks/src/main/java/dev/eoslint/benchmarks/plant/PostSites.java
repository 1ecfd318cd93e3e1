package dev.eoslint.benchmarks.plant;

import com.github.javaparser.ast.CompilationUnit;
import com.github.javaparser.ast.Node;
import com.github.javaparser.ast.body.MethodDeclaration;
import com.github.javaparser.ast.expr.LambdaExpr;
import com.github.javaparser.ast.expr.MethodCallExpr;
import com.github.javaparser.ast.stmt.BlockStmt;
import com.github.javaparser.ast.stmt.ExpressionStmt;
import com.github.javaparser.ast.stmt.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/** Finds where transactions and listeners start. */
final class PostSites {
  static final String POST =
      " new org.springframework.web.client.RestTemplate().postForObject(\"https://pay.example/charges\", \"charge\", String.class);";

  private static final Set<String> LISTENERS =
      Set.of("KafkaListener", "KafkaListeners", "KafkaHandler", "DltHandler", "StreamListener");
  private static final Pattern LISTENER_TYPE =
      Pattern.compile("springframework\\.kafka\\.listener\\.\\w*MessageListener;");
  private static final Pattern PRODUCER = Pattern.compile("[Pp]roducer");

  private PostSites() {}

  static List<Site> in(Source source, CompilationUnit unit) {
    List<Site> sites = new ArrayList<>();
    for (MethodCallExpr call : unit.findAll(MethodCallExpr.class, MethodCallExpr::hasScope)) {
      String name = call.getNameAsString();
      if (name.equals("beginTransaction")
          && call.getArguments().isEmpty()
          && source.has(PRODUCER)
          && call.getParentNode().orElseThrow() instanceof ExpressionStmt statement) {
        sites.add(after(source, statement));
      } else if (name.equals("executeInTransaction")
          && call.getArguments().size() == 1
          && call.getArgument(0) instanceof LambdaExpr callback
          && callback.getParameters().size() == 1) {
        sites.add(atStart(Kind.POST_IN_CALLBACK, source, callback.getBody()));
      }
    }
    for (MethodDeclaration method :
        unit.findAll(MethodDeclaration.class, each -> listens(source, each))) {
      method.getBody().ifPresent(body -> sites.add(atStart(Kind.POST_IN_LISTENER, source, body)));
    }
    return sites;
  }

  /**
   * Returns the first line of each listener annotation of the method whose body opens on a line.
   */
  static List<Integer> annotationLines(Source source, int bodyLine) {
    return source.parse().getResult().stream()
        .flatMap(unit -> unit.findAll(MethodDeclaration.class).stream())
        .filter(method -> method.getBody().filter(body -> lineOf(body) == bodyLine).isPresent())
        .flatMap(method -> method.getAnnotations().stream())
        .filter(each -> LISTENERS.contains(each.getName().getIdentifier()))
        .map(PostSites::lineOf)
        .toList();
  }

  private static int lineOf(Node node) {
    return node.getBegin().orElseThrow().line;
  }

  private static boolean listens(Source source, MethodDeclaration method) {
    return method.getAnnotations().stream()
            .anyMatch(each -> LISTENERS.contains(each.getName().getIdentifier()))
        || (method.getNameAsString().equals("onMessage") && source.has(LISTENER_TYPE));
  }

  private static Site after(Source source, Statement begin) {
    Node parent = begin.getParentNode().orElseThrow();
    if (parent instanceof BlockStmt) {
      return new Site(Kind.POST_AFTER_BEGIN, source, Edit.insert(source.end(begin), POST));
    }
    String semicolon = parent instanceof LambdaExpr ? ";" : "";
    return new Site(
        Kind.POST_AFTER_BEGIN,
        source,
        Edit.insert(source.end(begin), semicolon + POST + " }"),
        Edit.insert(source.start(begin), "{ "));
  }

  private static Site atStart(Kind kind, Source source, Statement body) {
    return body.isBlockStmt()
        ? new Site(kind, source, Edit.insert(source.start(body) + 1, POST))
        : new Site(
            kind,
            source,
            Edit.insert(source.start(body), "{" + POST + " return "),
            Edit.insert(source.end(body), "; }"));
  }
}
