package dev.eoslint.reports;

import dev.eoslint.analyzer.model.Api;
import java.nio.file.Path;
import java.util.Optional;

/**
 * What a SARIF report holds beside the result.
 *
 * @param toolVersion the version of eoslint, in the form of semantic versioning
 * @param repositoryRoot the folder that the report's URIs are relative to, which contains the
 *     analysed tree; empty when that is the root of the tree itself. Code scanning of GitHub finds
 *     a file only when this is the root of the repository
 */
@Api
public record SarifOptions(String toolVersion, Optional<Path> repositoryRoot) {

  /** Returns options for a report that is the same on each machine and at each time. */
  @Api
  public static SarifOptions reproducible(String toolVersion) {
    return new SarifOptions(toolVersion, Optional.empty());
  }

  /** Returns these options with URIs relative to {@code root}. */
  public SarifOptions withRepositoryRoot(Path root) {
    return new SarifOptions(toolVersion, Optional.of(root));
  }
}
