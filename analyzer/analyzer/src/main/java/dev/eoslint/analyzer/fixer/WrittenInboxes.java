package dev.eoslint.analyzer.fixer;

import dev.eoslint.analyzer.model.ApplicationModule;
import dev.eoslint.analyzer.model.InboxClass;
import dev.eoslint.analyzer.model.InboxClass.Client;
import dev.eoslint.analyzer.source.FileKind;
import dev.eoslint.analyzer.source.SourceFile;
import dev.eoslint.analyzer.source.SourceTree;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Finds the inbox classes of the selected modules by their SQL. No finding names a class once all
 * listeners call it, and its migration may still be missing then.
 */
record WrittenInboxes(SourceTree sources, NewFiles project) {
  private static final Pattern TABLE =
      Pattern.compile("\"UPDATE (?:\\w+\\.)?(\\w+) SET outcome = ");
  private static final Pattern QUALIFIER = Pattern.compile("@Qualifier\\(\"([^\"]*)\"");
  private static final Pattern PACKAGE = Pattern.compile("(?m)^package ([^;]+);");

  List<InboxClass> find() {
    List<SourceFile> own =
        sources.files(FileKind.JAVA).stream()
            .filter(file -> !file.test() && !file.isInLibrary())
            .toList();
    return sources.containingAny(own, List.of("stored_at_millis")).stream()
        .filter(file -> project.isSelected(file.path()))
        .flatMap(file -> read(file).stream())
        .toList();
  }

  private Optional<InboxClass> read(SourceFile file) {
    String text = sources.text(file).content();
    return first(TABLE, text)
        .map(table ->
            new InboxClass(
                file.name().substring(0, file.name().lastIndexOf('.')),
                /* exists= */ true,
                /* makesId= */ text.contains("ConsumerRecord"),
                new ApplicationModule(project.moduleFolderOf(file.path()), List.of()),
                file.folder(),
                first(PACKAGE, text).orElse(""),
                clientOf(text),
                first(QUALIFIER, text),
                table,
                /* awaitsMigrations= */ text.contains("@DependsOnDatabaseInitialization")));
  }

  private static Client clientOf(String text) {
    if (text.contains("jakarta.persistence.")) {
      return Client.JAKARTA_PERSISTENCE;
    }
    return text.contains("javax.persistence.") ? Client.JAVAX_PERSISTENCE : Client.JDBC;
  }

  private static Optional<String> first(Pattern pattern, String text) {
    return pattern.matcher(text).results().findFirst().map(match -> match.group(1));
  }
}
