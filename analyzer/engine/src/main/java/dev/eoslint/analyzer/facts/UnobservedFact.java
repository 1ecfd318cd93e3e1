package dev.eoslint.analyzer.facts;

import dev.eoslint.analyzer.model.CallStep;
import dev.eoslint.analyzer.model.Site;
import dev.eoslint.analyzer.model.Value;
import java.util.List;
import java.util.Optional;

/** A send whose result nobody looks at. */
public record UnobservedFact(
    Site site, Value topic, ClientFact producer, Optional<Site> callback, List<CallStep> path) {}
