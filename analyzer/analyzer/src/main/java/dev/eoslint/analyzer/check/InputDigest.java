package dev.eoslint.analyzer.check;

import dev.eoslint.analyzer.library.LibraryCache;
import dev.eoslint.analyzer.library.SourcesJars;
import dev.eoslint.analyzer.lint.ConfigurationOption;
import dev.eoslint.analyzer.lint.LintRequest;
import dev.eoslint.analyzer.lint.peer.PeerFiles;
import dev.eoslint.analyzer.project.EnclosingProject;
import dev.eoslint.analyzer.project.Project;
import dev.eoslint.analyzer.source.BaselineName;
import dev.eoslint.analyzer.source.GeneratedFiles;
import dev.eoslint.analyzer.source.SourceFile;
import dev.eoslint.analyzer.source.SourceRequest;
import dev.eoslint.analyzer.source.SourceTree;
import dev.eoslint.analyzer.source.TriggerWords;
import dev.eoslint.analyzer.source.path.Disk;
import dev.eoslint.analyzer.source.path.FileNames;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;

/**
 * Sums up the files that a check reads, so that a build tool can skip a check whose result it has.
 * It finds them as a run does: a list of patterns would miss deployment files above the build and
 * whatever the settings name.
 */
public final class InputDigest {
  private InputDigest() {}

  /**
   * Returns a text that changes with the sources, the baseline, the peers and the jars of a
   * request. It does not cover Git's history.
   *
   * @param origins the files that the request was made from, such as the settings file
   */
  public static String of(LintRequest request, List<Path> origins) {
    SourceTree sources = sources(request);
    PeerFiles peers =
        PeerFiles.read(
            request.root(), request.home(), request.settings().runtime().peers(), PeerFiles.NONE);
    Stream<Path> files =
        Stream.of(
                origins.stream(),
                Stream.of(BaselineName.in(request.folders().baselineFolder())),
                IgnoredServiceFiles.services(request, sources).stream().map(BaselineName::in),
                sources.files().stream().map(SourceFile::location),
                sources.otherTexts().stream().map(SourceFile::location),
                peers.locations().stream(),
                generated(request),
                jars(request))
            .flatMap(each -> each);
    return LibraryCache.key(
        Stream.of(
                Stream.of(request.root(), request.home()).map(FileNames::toString),
                sources.files().stream().filter(SourceFile::test).map(SourceFile::path),
                Stream.concat(sources.notices().stream(), peers.notices().stream())
                    .map(notice -> notice.site() + notice.message()),
                files.map(InputDigest::line))
            .flatMap(each -> each));
  }

  /** Returns a text that changes with these files, which need not exist. */
  public static String ofFiles(List<Path> files) {
    return LibraryCache.key(files.stream().map(InputDigest::line));
  }

  private static SourceTree sources(LintRequest request) {
    List<Path> folders =
        request.inputs().stream()
            .flatMap(input -> Stream.of(EnclosingProject.within(request.root(), input), input))
            .toList();
    SourceRequest scope =
        new SourceRequest(
            request.root(),
            folders,
            request.settings().excludes(),
            TriggerWords.of(List.of(), List.of()),
            request.settings().includeTests(),
            ConfigurationOption.filesOf(request));
    return Project.read(scope, request.modules()).sources();
  }

  private static Stream<Path> generated(LintRequest request) {
    return request.modules().stream()
        .filter(any -> request.settings().libraries().read())
        .flatMap(module -> GeneratedFiles.in(module.folder()).stream());
  }

  private static Stream<Path> jars(LintRequest request) {
    if (!request.settings().libraries().read()) {
      return Stream.empty();
    }
    return Stream.concat(
            request.settings().libraries().classPath().stream(),
            request.modules().stream().flatMap(module -> module.classPath().stream()))
        .distinct()
        .flatMap(jar -> Stream.concat(Stream.of(jar), SourcesJars.of(jar, List.of()).stream()));
  }

  /** A checksum and the size notice an edit, and take far less time than a hash of all jars. */
  private static String line(Path file) {
    String name = FileNames.toString(file);
    if (!Disk.isRegularFile(file)) {
      return name + (Disk.exists(file) ? " is no file" : " is missing");
    }
    CRC32 checksum = new CRC32();
    try (InputStream in = new CheckedInputStream(Disk.newInputStream(file), checksum)) {
      long size = in.transferTo(OutputStream.nullOutputStream());
      return name + " " + size + " " + checksum.getValue();
    } catch (IOException unreadable) {
      return name + " is unreadable";
    }
  }
}
