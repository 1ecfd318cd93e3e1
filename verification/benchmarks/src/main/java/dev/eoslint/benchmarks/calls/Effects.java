package dev.eoslint.benchmarks.calls;

import com.github.javaparser.ast.Node;
import com.github.javaparser.ast.body.MethodDeclaration;
import com.github.javaparser.ast.body.TypeDeclaration;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Recognizes the writes and requests of common clients, without the tables of eoslint. */
record Effects(Hierarchy hierarchy) {
  private static final String WRITE = "(save|insert|update|upsert|delete|remove|persist).*";

  /** The names of libraries' types, each with the names of its methods that change a system. */
  private static final List<Map.Entry<Pattern, Pattern>> CLIENTS =
      List.of(
          client("\\w*Repository(Base)?|BaseMapper|IService|ServiceImpl", WRITE),
          client("(NamedParameter)?Jdbc(Template|Operations)", "update|batchUpdate"),
          client("(Prepared|Callable)?Statement", "executeUpdate|executeBatch"),
          client("EntityManager", "persist|merge|remove"),
          client("SqlSession(Template)?|DSLContext", WRITE),
          client("\\w*(Mongo|Cassandra|Elasticsearch)\\w*(Template|Operations|Collection)", WRITE),
          client(
              "\\w*Redis(Template|Operations)|Jedis(Cluster)?",
              "h?set(IfAbsent|ex|nx)?|put(All)?|add|incr.*|decr.*|del(ete)?|.*[pP]ush|convertAndSend"),
          client("Rest(Template|Operations)", "postFor.*|put|patchForObject|delete"),
          client("WebClient|RestClient", "post|put|patch|delete"),
          client("(Java)?MailSender", "send"),
          client("(Rabbit|Amqp|Jms|SimpMessaging)Template", "send|convertAndSend.*"),
          client("AmazonS3|S3Client|MinioClient", "(put|delete|remove|copy)Object"));

  /** Clients that take the method of a request as an argument, or in an object. */
  private static final Map.Entry<Pattern, Pattern> ANY_REQUEST =
      client(
          "Rest(Template|Operations)|(Closeable|Ok)?HttpClient",
          "exchange|execute|send(Async)?|newCall");

  private static final Pattern CHANGING_REQUEST =
      Pattern.compile("\\b(POST|PUT|PATCH|DELETE|Http(Post|Put|Patch|Delete))\\b|\\.post\\(");
  private static final Pattern WRITE_ANNOTATION =
      Pattern.compile(
          "Modifying|Insert|Update|Delete|(Post|Put|Patch|Delete)(Mapping|Exchange)|POST|PUT|PATCH|DELETE");

  /** Returns whether a method returns a view of its client, such as the lists of a Redis. */
  static boolean isPartOfClient(String method) {
    return method.matches("opsFor\\w+|bound\\w+Ops");
  }

  /** Returns whether a call that has no target in the sources changes another system. */
  boolean include(Call call) {
    List<TypeDeclaration<?>> own =
        call.receiver().declaration().map(hierarchy::upFrom).orElse(List.of());
    List<String> libraryTypes =
        own.isEmpty()
            ? List.of(call.receiver().name())
            : own.stream()
                .flatMap(Hierarchy::parentsOf)
                .filter(parent -> hierarchy.find(parent).isEmpty())
                .map(parent -> parent.getNameAsString())
                .toList();
    return libraryTypes.stream().anyMatch(type -> changes(type, call))
        || own.stream()
            .flatMap(type -> type.getMethodsByName(call.method()).stream())
            .anyMatch(Effects::isDeclaredWrite);
  }

  private static boolean changes(String type, Call call) {
    return CLIENTS.stream().anyMatch(client -> matches(client, type, call))
        || (matches(ANY_REQUEST, type, call)
            && call.syntax().stream(Node.TreeTraversal.PARENTS)
                .filter(MethodDeclaration.class::isInstance)
                .anyMatch(method -> CHANGING_REQUEST.matcher(method.toString()).find()));
  }

  /** Returns whether a library implements the method as a write, as Feign and MyBatis do. */
  private static boolean isDeclaredWrite(MethodDeclaration method) {
    return method.getAnnotations().stream()
            .anyMatch(each ->
                WRITE_ANNOTATION.matcher(each.getName().getIdentifier()).matches()
                    || (each.getNameAsString().equals("RequestMapping")
                        && CHANGING_REQUEST.matcher(each.toString()).find()))
        || (method.getNameAsString().matches(WRITE)
            && Hierarchy.typesAround(method)
                .anyMatch(type ->
                    type.getNameAsString().matches(".*(Mapper|Dao|DAO)")
                        && importsOf(type).noneMatch(name -> name.contains("mapstruct"))));
  }

  private static Stream<String> importsOf(TypeDeclaration<?> type) {
    return type.findCompilationUnit().orElseThrow().getImports().stream()
        .map(each -> each.getNameAsString());
  }

  private static boolean matches(Map.Entry<Pattern, Pattern> client, String type, Call call) {
    return client.getKey().matcher(type).matches()
        && client.getValue().matcher(call.method()).matches();
  }

  private static Map.Entry<Pattern, Pattern> client(String types, String methods) {
    return Map.entry(Pattern.compile(types), Pattern.compile(methods));
  }
}
