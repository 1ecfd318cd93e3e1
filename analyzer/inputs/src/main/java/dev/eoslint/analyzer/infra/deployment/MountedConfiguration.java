package dev.eoslint.analyzer.infra.deployment;

import dev.eoslint.analyzer.config.AttachedFile;
import dev.eoslint.analyzer.config.AttachedFile.Loading;
import dev.eoslint.analyzer.infra.workload.MountedFile;
import dev.eoslint.analyzer.infra.workload.WorkloadContainer;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Works out which of a container's files lie where Spring Boot looks by itself: in the working
 * folder, in its {@code config} folder, or right below that.
 *
 * @param workingFolder empty if neither the manifest nor a Dockerfile shows it
 * @param fetched the ConfigMap that the application imports from the cluster
 * @param anyFolder whether it may be told to look anywhere else
 */
record MountedConfiguration(
    Optional<String> workingFolder, Optional<String> fetched, boolean anyFolder) {
  private static final Pattern BELOW_WORKING_FOLDER = Pattern.compile("(?:config/(?:[^/]+/)?)?");
  private static final Pattern CONFIG_FOLDER = Pattern.compile(".*/config/(?:[^/]+/)?");

  /** Jib and buildpacks unpack the jar, so a mount can add to the class path. */
  private static final Pattern CLASS_PATH =
      Pattern.compile(".*/(?:resources|classes)/(?:config/)?");

  Stream<AttachedFile> of(WorkloadContainer container) {
    return container.files().stream()
        .distinct()
        .filter(file ->
            file.access() != MountedFile.Access.API || fetched.equals(Optional.of(file.folder())))
        .map(file ->
            file.access() == MountedFile.Access.API
                ? new AttachedFile(file.name(), "", Loading.IMPORTED, file.content())
                : new AttachedFile(file.name(), file.folder(), loadingOf(file), file.content()));
  }

  private Loading loadingOf(MountedFile file) {
    String folder = file.folder();
    if (workingFolder.filter(working -> isSearched(folder, working)).isPresent()) {
      return Loading.BY_DEFAULT;
    }
    return anyFolder
            || folder.isEmpty()
            || CLASS_PATH.matcher(folder).matches()
            || (workingFolder.isEmpty() && mayBeSearched(file))
        ? Loading.PRESUMED
        : Loading.IF_NAMED;
  }

  private static boolean isSearched(String folder, String working) {
    String start = working.endsWith("/") ? working : working + "/";
    return folder.startsWith(start)
        && BELOW_WORKING_FOLDER.matcher(folder.substring(start.length())).matches();
  }

  /** No image works in /etc, and a whole volume in the working folder would hide the jar. */
  private static boolean mayBeSearched(MountedFile file) {
    return !file.folder().startsWith("/etc/")
        && (file.access() == MountedFile.Access.SUBPATH
            || CONFIG_FOLDER.matcher(file.folder()).matches());
  }
}
