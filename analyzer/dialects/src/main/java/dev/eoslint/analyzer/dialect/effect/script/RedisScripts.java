package dev.eoslint.analyzer.dialect.effect.script;

import dev.eoslint.analyzer.dialect.effect.idempotency.WriteDescription;
import dev.eoslint.analyzer.engine.spi.Invocation;
import dev.eoslint.analyzer.source.FileKind;
import dev.eoslint.analyzer.symbols.JavaProject;
import java.util.List;
import java.util.Optional;

/** Describes a call that has Redis run a script, if the script shows that a retry does harm. */
public final class RedisScripts {

  private RedisScripts() {}

  /** Takes the position of the argument that is the script, its text or its digest. */
  public static Optional<WriteDescription> describe(Invocation call, int index) {
    return call.argumentOrOpaque(index)
        .text()
        .filter(LuaScript::isOne)
        .or(() -> ScriptSources.of(call, index))
        .flatMap(source ->
            LuaScript.isOne(source)
                ? Optional.of(source)
                : read(source, call.frame().type().project()))
        .flatMap(text -> new LuaScript(text).repeatedCommand())
        .map(command ->
            WriteDescription.add("a retry runs the script's %s again".formatted(command)));
  }

  /** Several modules may hold a file of one name, which is only read if they agree. */
  private static Optional<String> read(String location, JavaProject project) {
    String name = location.substring(location.indexOf(':') + 1);
    String end = name.startsWith("/") ? name : "/" + name;
    List<String> texts =
        project.sources().files(FileKind.LUA).stream()
            .filter(file -> !file.test() && ("/" + file.path()).endsWith(end))
            .map(file -> project.sources().text(file).content())
            .distinct()
            .toList();
    return texts.stream().findFirst().filter(any -> texts.size() == 1);
  }
}
