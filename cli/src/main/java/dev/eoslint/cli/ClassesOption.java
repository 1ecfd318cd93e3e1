package dev.eoslint.cli;

import dev.eoslint.analyzer.lint.LibrarySettings;
import dev.eoslint.analyzer.source.path.Disk;
import dev.eoslint.analyzer.source.path.FileNames;
import java.io.File;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.commons.cli.Option;

/** Reads {@code --classes}: where the project's own Kotlin is compiled to. */
record ClassesOption(Arguments arguments, Surroundings surroundings) {

  static final Option CLASSES =
      Usage.option(
          "classes",
          "FOLDERS",
          "The compiled classes of the project's Kotlin files, separated as for java. By default, the output folders of Maven and Gradle. Repeatable.");

  LibrarySettings over(LibrarySettings settings) throws UsageException {
    List<Path> folders = new ArrayList<>();
    for (String value : arguments.values(CLASSES)) {
      for (String name : value.split(File.pathSeparator, -1)) {
        folders.add(folder(name));
      }
    }
    return folders.isEmpty() ? settings : settings.withClasses(folders);
  }

  private Path folder(String name) throws UsageException {
    try {
      Path folder = FileNames.resolve(surroundings.workingFolder(), name).normalize();
      if (!name.isBlank() && Disk.isDirectory(folder)) {
        return folder;
      }
    } catch (InvalidPathException noPath) {
      throw new UsageException("'%s', which --classes names, is not a path.".formatted(name));
    }
    throw new UsageException(
        "There is no folder '%s', which --classes names. Compile the project first."
            .formatted(name));
  }
}
