package dev.eoslint.analyzer.dialect.effect.persistence;

import dev.eoslint.analyzer.config.ConfigDocument;
import dev.eoslint.analyzer.config.ConfigEntry;
import dev.eoslint.analyzer.dialect.spi.TextParser;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;

/** Translates the changes to tables and keys in Liquibase's change logs into SQL. */
@TextParser
final class ChangeLogs {
  private static final Pattern ENTRY =
      Pattern.compile(
          "((?:.*\\.changes|databaseChangeLog)\\[\\d+]\\.(\\w+))(?:\\.columns\\[(\\d+)]\\.column(?:\\.constraints)?)?(?:\\.(\\w+))?");
  private static final String SQL = "sql";

  /** A change, with the attributes of each column and of its constraints in one map. */
  private record Change(
      String kind, Map<String, String> attributes, Map<String, Map<String, String>> columns) {
    Change(String kind) {
      this(kind, new HashMap<>(), new LinkedHashMap<>());
    }

    String get(String attribute) {
      return attributes.getOrDefault(attribute, "");
    }

    Map<String, String> column(String position) {
      return columns.computeIfAbsent(position, first -> new HashMap<>());
    }
  }

  /** A step of a change log. */
  sealed interface Part {}

  record Script(String sql) implements Part {}

  /** A file, or with {@code all} a folder, that runs at this point. */
  record Include(String path, boolean relative, boolean all) implements Part {}

  private ChangeLogs() {}

  /** Returns the steps of a change log in YAML or JSON. */
  static List<Part> partsOf(ConfigDocument document) {
    Map<String, Change> changes = new LinkedHashMap<>();
    for (ConfigEntry entry : document.entries()) {
      Matcher key = ENTRY.matcher(entry.key());
      if (key.matches()) {
        Change change = changes.computeIfAbsent(key.group(1), first -> new Change(key.group(2)));
        Map<String, String> owner =
            key.group(3) == null ? change.attributes() : change.column(key.group(3));
        owner.put(key.group(4) == null ? SQL : key.group(4), entry.value());
      }
    }
    return partsOf(List.copyOf(changes.values()));
  }

  /** Returns the steps of a change log in XML. */
  static List<Part> partsOf(String xml) throws XMLStreamException {
    XMLInputFactory factory = XMLInputFactory.newDefaultFactory();
    factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
    factory.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
    return partsOf(changesIn(factory.createXMLStreamReader(new StringReader(xml))));
  }

  private static List<Part> partsOf(List<Change> changes) {
    return changes.stream().map(ChangeLogs::partOf).toList();
  }

  private static Part partOf(Change change) {
    boolean relative = change.get("relativeToChangelogFile").equals("true");
    return switch (change.kind()) {
      case "include" -> new Include(change.get("file"), relative, false);
      case "sqlFile" -> new Include(change.get("path"), relative, false);
      case "includeAll" -> new Include(change.get("path"), relative, true);
      default -> new Script(statement(change));
    };
  }

  /** A change is a child of a change set, so those of a rollback are none. */
  private static List<Change> changesIn(XMLStreamReader reader) throws XMLStreamException {
    List<Change> changes = new ArrayList<>();
    Change change = new Change("");
    int depth = 0;
    while (reader.hasNext()) {
      int event = reader.next();
      if (event == XMLStreamConstants.START_ELEMENT) {
        depth++;
        if (depth == 2 || depth == 3) {
          change = new Change(reader.getLocalName());
          changes.add(change);
          copyAttributes(reader, change.attributes());
        } else if (depth == 4 || depth == 5) {
          int position = change.columns().size() - (depth - 4);
          copyAttributes(reader, change.column(Integer.toString(position)));
        }
      } else if (event == XMLStreamConstants.END_ELEMENT) {
        depth--;
      } else if (depth == 3 && (reader.isCharacters() || event == XMLStreamConstants.CDATA)) {
        change.attributes().merge(SQL, reader.getText(), String::concat);
      }
    }
    return changes;
  }

  private static void copyAttributes(XMLStreamReader reader, Map<String, String> target) {
    for (int index = 0; index < reader.getAttributeCount(); index++) {
      target.put(reader.getAttributeLocalName(index), reader.getAttributeValue(index));
    }
  }

  private static String statement(Change change) {
    String table = change.get("tableName");
    String alter = "ALTER TABLE " + table;
    String columns = " (" + change.get("columnNames") + ")";
    return switch (change.kind()) {
      case SQL -> change.get(SQL);
      case "createTable" -> "CREATE TABLE " + table + " (column);" + constraints(alter, change);
      case "addColumn" -> constraints(alter, change);
      case "addPrimaryKey" -> alter + " ADD PRIMARY KEY" + columns;
      case "addUniqueConstraint" -> unique(alter, change.get("constraintName")) + columns;
      case "createIndex" ->
          change.get("unique").equals("true")
              ? unique(alter, change.get("indexName"))
                  + names(List.copyOf(change.columns().values()))
              : "";
      case "dropPrimaryKey" -> alter + " DROP PRIMARY KEY";
      case "dropUniqueConstraint" -> alter + " DROP CONSTRAINT " + change.get("constraintName");
      case "dropIndex" -> "DROP INDEX " + change.get("indexName");
      case "dropTable" -> "DROP TABLE " + table;
      case "dropColumn" -> alter + " DROP COLUMN " + change.get("columnName");
      case "renameTable" ->
          "RENAME TABLE " + change.get("oldTableName") + " TO " + change.get("newTableName");
      case "renameColumn" -> alter + " RENAME COLUMN";
      default -> "";
    };
  }

  private static String constraints(String alter, Change change) {
    List<String> statements = new ArrayList<>();
    List<Map<String, String>> primary = columnsWith("primaryKey", change);
    if (!primary.isEmpty()) {
      statements.add(alter + " ADD PRIMARY KEY" + names(primary));
    }
    for (Map<String, String> column : columnsWith("unique", change)) {
      statements.add(
          unique(alter, column.getOrDefault("uniqueConstraintName", "")) + names(List.of(column)));
    }
    return String.join(";", statements);
  }

  private static List<Map<String, String>> columnsWith(String constraint, Change change) {
    return change.columns().values().stream()
        .filter(column -> column.getOrDefault(constraint, "").equals("true"))
        .toList();
  }

  private static String unique(String alter, String name) {
    return alter + (name.isEmpty() ? " ADD" : " ADD CONSTRAINT " + name) + " UNIQUE";
  }

  private static String names(List<Map<String, String>> columns) {
    return columns.stream()
        .map(column -> column.getOrDefault("name", ""))
        .collect(Collectors.joining(", ", " (", ")"));
  }
}
