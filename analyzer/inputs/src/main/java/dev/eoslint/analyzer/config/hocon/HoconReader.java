package dev.eoslint.analyzer.config.hocon;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigList;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigResolveOptions;
import com.typesafe.config.ConfigResolver;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueFactory;
import com.typesafe.config.ConfigValueType;
import dev.eoslint.analyzer.config.hocon.HoconSettings.Leaf;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import dev.eoslint.analyzer.source.Notice;
import dev.eoslint.analyzer.source.SourceText;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads HOCON files without the environment, the system properties or the class path of this
 * process. The files are resolved twice: with a marker for each environment variable, which shows
 * where variables reach, and with none set, which gives the defaults.
 */
public final class HoconReader {
  private static final char MARK = '\0';
  private static final Pattern VARIABLE = Pattern.compile("[A-Z][A-Z0-9_]*");
  private static final int DEEPEST = 100;
  private static final int MOST_VALUES = 50_000;

  /** Where the name of a file is looked for. */
  public enum Place {
    BESIDE,
    CLASS_PATH,
    WORKING_DIRECTORY
  }

  /** Finds the files of the repository that an include names. */
  @FunctionalInterface
  public interface Includes {
    /** Returns the files, the one that wins first; none if they are not at hand. */
    List<SourceText> find(String name, Place place, String includingFile);
  }

  private final HoconParser parser;
  private final BiFunction<String, Site, Value> variables;
  private final Map<List<String>, Leaf> leaves = new LinkedHashMap<>();
  private boolean resolved = true;
  private int visited;

  private HoconReader(HoconParser parser, BiFunction<String, Site, Value> variables) {
    this.parser = parser;
    this.variables = variables;
  }

  /**
   * Returns what files hold together, the first one winning.
   *
   * @param variables gives the value of an environment variable that is read at a site
   * @param notices gets the reason if the files cannot be read; their settings are then unknown
   */
  public static HoconSettings read(
      List<SourceText> files,
      Includes includes,
      BiFunction<String, Site, Value> variables,
      Consumer<Notice> notices) {
    HoconParser parser = new HoconParser(includes);
    try {
      return new HoconReader(parser, variables).read(files);
    } catch (HoconParser.RefusedException refused) {
      notices.accept(
          new Notice(
              Notice.Level.INCOMPLETE, refused.site(), String.valueOf(refused.getMessage())));
    } catch (ConfigException invalid) {
      notices.accept(notice(invalid, parser));
    } catch (StackOverflowError deep) {
      notices.accept(
          new Notice(
              Notice.Level.INCOMPLETE,
              Site.startOf(files.get(0).path()),
              "The file is nested too deeply and was not analyzed."));
    }
    return HoconSettings.UNKNOWN;
  }

  /** The library's message goes on to quote the file, which can hold secrets. */
  private static Notice notice(ConfigException invalid, HoconParser parser) {
    String origin = invalid.origin() == null ? "" : invalid.origin().description();
    String reason =
        String.valueOf(invalid.getMessage())
            .replace(origin + ": ", ": ")
            .replaceFirst("^: ", "")
            .replaceFirst("(?s)(?:,? got\\b|, not:|:| \\().*", "")
            // Typesafe Config 1.4.3 says this of an object that is never closed.
            .replace("a close parentheses ')'", "a closing brace");
    return new Notice(
        Notice.Level.INCOMPLETE,
        parser.siteOf(origin, ""),
        "The file is not valid HOCON: " + reason + ".");
  }

  private HoconSettings read(List<SourceText> files) {
    Config parsed = parser.parseAll(files);
    parser.checkExpansion();
    ConfigResolveOptions options = ConfigResolveOptions.noSystem().setAllowUnresolved(true);
    add(
        List.of(),
        parsed.resolve(options.appendResolver(new Markers())).root(),
        parsed.resolve(options));
    return new HoconSettings(leaves, resolved && parser.isComplete());
  }

  private void add(List<String> names, ConfigValue value, Config defaults) {
    if (++visited > MOST_VALUES || names.size() > DEEPEST) {
      throw new HoconParser.RefusedException(
          parser.siteOf("", ""),
          "The file has more than %d values or %d levels and was not analyzed."
              .formatted(MOST_VALUES, DEEPEST));
    }
    try {
      if (value instanceof ConfigObject object) {
        new TreeMap<>(object)
            .forEach((name, inner) ->
                add(Stream.concat(names.stream(), Stream.of(name)).toList(), inner, defaults));
      } else if (value instanceof ConfigList list) {
        leaves.put(
            names,
            new Leaf(
                Value.unknown(site(list, "")),
                list.stream().limit(Value.MOST_PARTS).map(item -> text(item, "")).toList(),
                false));
      } else if (value.valueType() != ConfigValueType.NULL) {
        leaves.put(names, leaf(names, value, defaults));
      }
    } catch (ConfigException.NotResolved systemProperty) {
      // It may stand for an object, whose keys would then be missing.
      resolved = false;
      if (!names.isEmpty()) {
        leaves.put(names, new Leaf(Value.unknown(site(value, ""))));
      }
    }
  }

  private Leaf leaf(List<String> names, ConfigValue value, Config defaults) {
    String key = names.get(names.size() - 1);
    Value withVariables = text(value, key);
    if (!(withVariables instanceof Value.External variable)
        || variable.defaultValue().isPresent()) {
      return new Leaf(withVariables);
    }
    try {
      Value byDefault = text(defaults.getValue(HoconSettings.path(names)), key);
      return new Leaf(
          new Value.External(variable.name(), Optional.of(byDefault), byDefault.origins()));
    } catch (ConfigException.Missing | ConfigException.NotResolved noDefault) {
      return new Leaf(variable, List.of(), true);
    }
  }

  private Value text(ConfigValue value, String key) {
    if (value instanceof ConfigObject || value instanceof ConfigList) {
      return Value.unknown(site(value, key));
    }
    String[] pieces = String.valueOf(value.unwrapped()).split(String.valueOf(MARK), -1);
    Site site = site(value, pieces.length > 1 ? pieces[1] + "}" : key);
    List<Value> parts = new ArrayList<>();
    for (int index = 0; index < pieces.length; index++) {
      if (index % 2 == 1) {
        parts.add(variables.apply(pieces[index], site));
      } else if (!pieces[index].isEmpty() || pieces.length == 1) {
        parts.add(Value.known(pieces[index], site));
      }
    }
    return parts.size() == 1 ? parts.get(0) : Value.concatenation(parts);
  }

  private Site site(ConfigValue value, String word) {
    return parser.siteOf(value.origin().description(), word);
  }

  /** Answers each substitution that is named like an environment variable with its marked name. */
  private static final class Markers implements ConfigResolver {
    @Override
    public @Nullable ConfigValue lookup(String path) {
      return VARIABLE.matcher(path).matches()
          ? ConfigValueFactory.fromAnyRef(MARK + path + MARK)
          : null;
    }

    @Override
    public ConfigResolver withFallback(ConfigResolver fallback) {
      return this;
    }
  }
}
