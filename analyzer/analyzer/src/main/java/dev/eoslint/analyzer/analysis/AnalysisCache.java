package dev.eoslint.analyzer.analysis;

import dev.eoslint.analyzer.infra.deployment.Deployments;
import dev.eoslint.analyzer.kotlin.KotlinCache;
import dev.eoslint.analyzer.library.Jars;
import dev.eoslint.analyzer.source.Memo;

/**
 * What one analysis of a project leaves for the next. Each part knows what it was computed from, so
 * nothing has to be invalidated from outside.
 */
public final class AnalysisCache {

  final Memo<Deployments> deployments = new Memo<>();
  final UnitCache units = new UnitCache();
  final Jars.Kept jars = new Jars.Kept();
  final KotlinCache kotlin = new KotlinCache();
}
