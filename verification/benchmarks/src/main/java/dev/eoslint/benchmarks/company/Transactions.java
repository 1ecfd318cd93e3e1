package dev.eoslint.benchmarks.company;

import com.github.javaparser.JavaParser;
import com.github.javaparser.ParseResult;
import com.github.javaparser.ParserConfiguration;
import com.github.javaparser.ast.CompilationUnit;
import com.github.javaparser.ast.expr.LambdaExpr;
import com.github.javaparser.ast.stmt.BlockStmt;
import com.github.javaparser.ast.stmt.Statement;
import java.util.regex.Pattern;

/** Switches the transactions of a service off. */
final class Transactions {

  private static final Pattern LINE =
      Pattern.compile(
          "(?im)^.*(transaction(al)?[._-]?id|(init|begin|commit|abort|sendOffsetsTo)Transactions?\\("
              + "|set(KafkaAware)?TransactionManager\\().*$");

  private Transactions() {}

  static String removeFromSettings(String text) {
    return LINE.matcher(text).replaceAll("");
  }

  /** Returns the code without the calls that set an id or a manager, or drive a transaction. */
  static String removeFromJava(String code) {
    if (!LINE.matcher(code).find()) {
      return code;
    }
    ParseResult<CompilationUnit> parsed =
        new JavaParser(
                new ParserConfiguration()
                    .setLanguageLevel(ParserConfiguration.LanguageLevel.JAVA_21)
                    .setAttributeComments(false))
            .parse(code);
    if (!parsed.isSuccessful()) {
      return code;
    }
    CompilationUnit file = parsed.getResult().orElseThrow();
    file.findAll(BlockStmt.class)
        .forEach(block -> block.getStatements().removeIf(Transactions::isPart));
    return file.toString();
  }

  private static boolean isPart(Statement statement) {
    return statement
            .toExpressionStmt()
            .filter(it -> it.getExpression().isMethodCallExpr())
            .isPresent()
        && statement.findFirst(LambdaExpr.class).isEmpty()
        && LINE.matcher(statement.toString()).find();
  }
}
