package dev.eoslint.analyzer.analysis;

import dev.eoslint.analyzer.model.CoverageGap;
import dev.eoslint.analyzer.model.KafkaApplication;
import dev.eoslint.analyzer.source.Notice;
import java.util.List;

/**
 * The immutable result of analysing one unit. It refers to no syntax tree, and holds until a file
 * that the unit can see changes.
 *
 * @param model what the code and its configuration show
 * @param claimed the shared sources and the property files that the unit has covered
 * @param gaps what could not be checked
 * @param faults where the analysis itself failed
 */
record UnitFacts(
    KafkaApplication model, Claims claimed, List<CoverageGap> gaps, List<Notice> faults) {}
