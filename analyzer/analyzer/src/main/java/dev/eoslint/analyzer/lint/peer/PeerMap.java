package dev.eoslint.analyzer.lint.peer;

import dev.eoslint.analyzer.model.Service;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.guarantee.PipelineVerdict;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What a JSON map says of its own repository.
 *
 * @param project the group and name in its build; empty if it states none
 * @param lines for a place in its sources, the line of the map that names it
 * @param pipelines with their verdicts, but without the grounds
 */
record PeerMap(
    Optional<String> project,
    boolean complete,
    List<Service> services,
    Map<Site, Integer> lines,
    List<PipelineVerdict> pipelines) {}
