package dev.eoslint.fork;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * The class-data archive with which one JVM starts, or which it writes when it ends.
 *
 * <p>An archive serves only the Java that made it, so none can be shipped. Java renews one by
 * itself only from version 19. The command's launchers {@link #prepare} theirs ahead of time.
 *
 * <p>In a build, writing one takes about as long as it saves in three builds. So it is written only
 * once the cache has proved to outlive a build: the first analysis leaves an empty file, and a
 * later one finds it. Any trouble only means that there is no archive.
 *
 * <p>Java crashes on a damaged archive, and in version 17 its own check crashes on one that is cut
 * short. So each has a seal beside it: an empty file that is named after its checksum.
 */
public final class ClassDataArchive {

  /** Neither read nor written. */
  public static final ClassDataArchive NONE =
      new ClassDataArchive(Optional.empty(), Optional.empty());

  private static final List<String> OF_BUILD_SERVERS =
      List.of("CI", "TF_BUILD", "JENKINS_URL", "TEAMCITY_VERSION", "bamboo_buildKey");

  /** How long a CI job is assumed to last. It can run several builds, and then lose its cache. */
  private static final Duration LONGEST_JOB = Duration.ofDays(1);

  /** How long after its last change a draft may still be in the hands of its build. */
  private static final Duration LONGEST_WRITING = Duration.ofHours(1);

  private static final int KEPT_ARCHIVES = 4;
  private static final String ENDING = ".jsa";
  private static final Pattern OWN_FILE = Pattern.compile("[0-9a-f-]{36}\\..+");
  private static final Pattern DRAFT = Pattern.compile("(.+\\.jsa)\\.[0-9a-f-]{36}");

  private final Optional<Path> archive;

  /** The file that the JVM writes first, so that other builds never see half an archive. */
  private final Optional<Path> draft;

  private ClassDataArchive(Optional<Path> archive, Optional<Path> draft) {
    this.archive = archive;
    this.draft = draft;
  }

  /**
   * What an archive depends on, besides the Java that runs the build.
   *
   * @param cacheFolder eoslint's, in which the archives get a folder of their own
   * @param options those that the user has given
   */
  public record Launch(
      Path cacheFolder,
      List<Path> classPath,
      List<String> options,
      Map<String, String> environment) {

    private Path archive() throws IOException {
      List<Object> facts = new ArrayList<>(List.of(options, JvmOptions.inEnvironment(environment)));
      facts.add(System.getProperty("java.home") + System.getProperty("java.vm.version"));
      // Java rejects an archive if a jar has another size or time.
      for (Path jar : classPath) {
        facts.addAll(
            List.of(jar.toUri(), Files.size(jar), Files.getLastModifiedTime(jar).toMillis()));
      }
      UUID name = UUID.nameUUIDFromBytes(facts.toString().getBytes(StandardCharsets.UTF_8));
      return cacheFolder.resolve("classes").resolve(name + ENDING);
    }

    private Duration probation() {
      return OF_BUILD_SERVERS.stream().anyMatch(environment::containsKey)
          ? LONGEST_JOB
          : Duration.ZERO;
    }
  }

  /**
   * Returns the archive for a JVM.
   *
   * @param analyzes whether it is going to analyze, and so loads the classes that are worth keeping
   */
  public static ClassDataArchive of(Launch launch, boolean analyzes, Instant now) {
    try {
      Path archive = launch.archive();
      if ("off".equals(launch.environment().get("EOSLINT_CACHE"))) {
        return NONE;
      }
      deleteUselessDrafts(archive.resolveSibling(""), now);
      if (Files.exists(archive)) {
        if (Files.size(archive) == 0) {
          // It records that this Java cannot write any.
          return NONE;
        } else if (Files.exists(sealOf(archive, archive))) {
          return new ClassDataArchive(Optional.of(archive), Optional.empty());
        }
        delete(archive);
      }
      return analyzes && isKept(beside(archive, ".seen"), now.minus(launch.probation()))
          ? new ClassDataArchive(Optional.of(archive), Optional.of(draftOf(archive)))
          : NONE;
    } catch (IOException unusable) {
      return NONE;
    }
  }

  /** A typical run of the command. */
  public interface Rehearsal {
    /** Puts its input into an empty folder, and returns the arguments for Java. */
    List<String> argumentsIn(Path folder) throws IOException;

    /** Runs Java, which may write to that folder, and returns whether it has succeeded. */
    boolean java(List<String> arguments, Path folder) throws IOException, InterruptedException;
  }

  /**
   * Archives what a rehearsal loads and the rest of eoslint's classes, unless another launcher is
   * faster. Such a dump serves all commands, and needs no archive of Java's own classes. On Java
   * 17, a small check takes 5% more CPU time with an archive that the rehearsal wrote at its end.
   *
   * @param archive it needs no seal, since the launchers have Java check it in a trial start
   * @throws IOException if there is no archive in the end
   */
  public static void prepare(Path archive, Path jar, Rehearsal rehearsal)
      throws IOException, InterruptedException {
    Path draft = Files.createDirectory(draftOf(archive));
    try {
      Path dumped = dump(jar, rehearsal, draft);
      if (!hasContent(archive)) {
        Files.move(dumped, archive, StandardCopyOption.ATOMIC_MOVE);
      }
    } catch (IOException failure) {
      // A faster launcher deletes this draft.
      if (!hasContent(archive)) {
        throw failure;
      }
    } finally {
      delete(draft);
      deleteUselessDrafts(archive.resolveSibling(""), Instant.now());
    }
  }

  private static Path dump(Path jar, Rehearsal rehearsal, Path folder)
      throws IOException, InterruptedException {
    Path classes = folder.resolve("classes.list");
    List<String> listing = new ArrayList<>(List.of("-XX:DumpLoadedClassList=" + classes));
    listing.addAll(rehearsal.argumentsIn(folder));
    // An incomplete run still lists useful classes.
    var unusedSuccess = rehearsal.java(listing, folder);
    Files.write(classes, ownClassesIn(jar), StandardOpenOption.APPEND);
    Path dumped = folder.resolve("classes" + ENDING);
    List<String> dumping =
        List.of(
            "-Xshare:dump",
            "-XX:SharedClassListFile=" + classes,
            "-XX:SharedArchiveFile=" + dumped,
            "-cp",
            jar.toString());
    if (!rehearsal.java(dumping, folder)) {
      throw new IOException("java -Xshare:dump has failed.");
    }
    return dumped;
  }

  private static List<String> ownClassesIn(Path jar) throws IOException {
    try (ZipFile contents = new ZipFile(jar.toFile())) {
      return contents.stream()
          .map(ZipEntry::getName)
          .filter(name -> name.startsWith("dev/eoslint/") && name.endsWith(".class"))
          .map(name -> name.replace(".class", ""))
          .toList();
    }
  }

  private static boolean hasContent(Path archive) {
    return archive.toFile().length() > 0;
  }

  private static Path draftOf(Path archive) {
    return beside(archive, "." + UUID.randomUUID());
  }

  /** Returns whether a file has been here since a given time, and creates it if it is missing. */
  private static boolean isKept(Path witness, Instant since) throws IOException {
    if (Files.exists(witness)) {
      return !arrivalOf(witness).isAfter(since);
    }
    Files.createDirectories(witness.resolveSibling(""));
    Files.write(witness, new byte[0]);
    return false;
  }

  /**
   * Returns when a file came here. A cache that is restored keeps only its time of modification.
   */
  private static Instant arrivalOf(Path file) throws IOException {
    boolean unix = file.getFileSystem().supportedFileAttributeViews().contains("unix");
    return ((FileTime) Files.getAttribute(file, unix ? "unix:ctime" : "creationTime")).toInstant();
  }

  /** Returns the seal that {@code archive} has if it holds the bytes of {@code content}. */
  private static Path sealOf(Path archive, Path content) throws IOException {
    CRC32 checksum = new CRC32();
    try (InputStream in = Files.newInputStream(content)) {
      byte[] buffer = new byte[1 << 16];
      for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
        checksum.update(buffer, 0, count);
      }
    }
    return beside(archive, "." + Files.size(content) + "-" + Long.toHexString(checksum.getValue()));
  }

  private static Path beside(Path archive, String ending) {
    return archive.resolveSibling(archive.getFileName() + ending);
  }

  /** Starts Java on trial, and tells whether that works. */
  @FunctionalInterface
  public interface Trial {
    /** Returns whether Java starts with these further options. */
    boolean starts(List<String> options) throws IOException;
  }

  /**
   * Returns this, unless it is to be written and Java does not start then, as one without an
   * archive of its own classes. No later build tries that again.
   */
  public ClassDataArchive ifAccepted(Trial trial) throws IOException {
    if (!isWritten()) {
      return this;
    }
    boolean starts = trial.starts(options());
    if (starts) {
      discard();
    } else {
      keep(/* whole= */ false);
    }
    return starts ? this : NONE;
  }

  /** Returns the options for the JVM. */
  public List<String> options() {
    return draft
        .map(file -> "-XX:ArchiveClassesAtExit=" + file)
        .or(() -> archive.map(file -> "-XX:SharedArchiveFile=" + file))
        .stream()
        .toList();
  }

  /** Returns whether the JVM writes the archive, which delays its end. */
  public boolean isWritten() {
    return draft.isPresent();
  }

  /**
   * Keeps what the JVM has written before its end, unless another build was faster. If that is
   * nothing, no later one tries again.
   *
   * @param whole false if it has failed or was killed, perhaps while writing
   */
  public void keep(boolean whole) {
    if (draft.isPresent()) {
      Path kept = archive.orElseThrow();
      try {
        if (!Files.exists(kept)) {
          if (whole && Files.exists(draft.get())) {
            Files.write(sealOf(kept, draft.get()), new byte[0]);
            Files.move(draft.get(), kept, StandardCopyOption.ATOMIC_MOVE);
          } else {
            Files.createFile(kept);
          }
        }
        deleteUselessDrafts(kept.resolveSibling(""), Instant.now());
        trim(kept.resolveSibling(""));
      } catch (IOException failure) {
        discard();
      }
    }
  }

  /** Deletes what the JVM has written, as after a run that ended early. */
  public void discard() {
    draft.ifPresent(ClassDataArchive::delete);
  }

  /**
   * Deletes the drafts that no build will keep, such as those of interrupted ones: old drafts, and
   * those whose archive exists. A build that is still writing one of the latter would drop it too.
   */
  private static void deleteUselessDrafts(Path folder, Instant now) {
    long oldest = now.minus(LONGEST_WRITING).toEpochMilli();
    for (File file : filesIn(folder)) {
      Matcher name = DRAFT.matcher(file.getName());
      if (name.matches()
          && (hasContent(folder.resolve(name.group(1))) || file.lastModified() < oldest)) {
        delete(file.toPath());
      }
    }
  }

  private static List<File> filesIn(Path folder) {
    File[] files = folder.toFile().listFiles();
    return files == null ? List.of() : List.of(files);
  }

  /** Deletes all but the newest archives, and the other files that are older than those. */
  private static void trim(Path folder) {
    List<File> files =
        filesIn(folder).stream()
            .filter(file -> OWN_FILE.matcher(file.getName()).matches())
            .sorted(
                Comparator.comparing(File::lastModified)
                    .reversed()
                    .thenComparing(file -> file.getName().endsWith(ENDING)))
            .toList();
    int archives = 0;
    for (File file : files) {
      if (archives == KEPT_ARCHIVES) {
        delete(file.toPath());
      } else if (file.getName().endsWith(ENDING)) {
        archives++;
      }
    }
  }

  /** Deletes what it can. Java writes archives read-only, which Windows does not delete. */
  private static void delete(Path file) {
    if (Files.isDirectory(file, LinkOption.NOFOLLOW_LINKS)) {
      filesIn(file).forEach(inner -> delete(inner.toPath()));
    }
    var unusedWritable = file.toFile().setWritable(true);
    var unusedDeleted = file.toFile().delete();
  }
}
